/** Finds texts that overlap or are cut off, from the positions that the browser gave them. */
import type { Locator } from 'playwright-core';

/** Returns one sentence for each line of text that leaves its element or covers another line. */
export const labelProblems = (elements: Locator): Promise<string[]> =>
  elements.evaluateAll((roots) => {
    function linesOf(root: Element): { text: string; box: DOMRect }[] {
      const visible = [...root.querySelectorAll('*')].filter((each) => getComputedStyle(each).clipPath === 'none');
      const texts = visible.flatMap((each) => [...each.childNodes].filter((node) => node instanceof Text));
      return texts.flatMap((node) => {
        const range = new Range();
        range.selectNode(node);
        return node.data.trim() ? [...range.getClientRects()].map((box) => ({ text: node.data, box })) : [];
      });
    }
    // The box of a line includes the room for accents, so neighbouring lines share a few pixels.
    const overlap = (a: DOMRect, b: DOMRect): boolean =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) / 3;
    return roots.flatMap((root) => {
      const { left, right } = root.getBoundingClientRect();
      const lines = linesOf(root);
      return lines.flatMap(({ text, box }, i) => [
        ...(box.left < left - 1 || box.right > right + 1 ? [`"${text}" is cut off`] : []),
        ...lines.slice(0, i).flatMap((other) => (overlap(box, other.box) ? `"${text}" covers "${other.text}"` : [])),
      ]);
    });
  });

/** Returns the visible texts that have less than `minSize` pixels on the screen, after all zooming and scaling. */
export const smallLabels = (root: Locator, minSize = 10): Promise<string[]> =>
  root.locator(':visible:not(.visually-hidden)').evaluateAll(
    (elements, min) =>
      elements.flatMap((element) => {
        if (![...element.childNodes].some((node) => node instanceof Text && node.data.trim())) return [];
        const scale =
          element instanceof SVGGraphicsElement
            ? element.getBoundingClientRect().height / element.getBBox().height
            : element.currentCSSZoom;
        const size = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
        return size < min ? `"${element.textContent}" has ${size.toFixed(1)} pixels` : [];
      }),
    minSize,
  );
