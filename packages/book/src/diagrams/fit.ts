/** Measures drawings, and keeps their labels readable in the narrow column beside the workbench's editor. */
import { draw } from './draw.ts';

/** In pixels. A drawing scrolls instead of making its labels smaller. */
const minLabelSize = 8;

/** In pixels: the column beside the editor, in a window of 1280 pixels. */
const maxWidth = 455;

/** Draws a diagram in its written direction. Draws it from top to bottom if it would scroll. */
export function drawForPage(code: string): string {
  const written = draw(code);
  if (readableWidth(written) <= maxWidth) return written;
  // A sequence diagram has no direction, so its labels grow instead.
  if (code.includes('sequenceDiagram')) return written.replaceAll('font-size="11"', 'font-size="13"');

  const turned = draw(turnDownwards(code), { layerSpacing: 24 });
  // Stretched to the width of a page, a narrow drawing would be higher than the screen.
  return turned.replace('<svg ', `<svg style="max-width: ${sizeOf(turned)[0]}px" `);
}

const turnDownwards = (code: string): string => code.replace(/^( *(?:flowchart|direction)) LR/m, '$1 TB');

/** Returns the smallest width in pixels at which all labels are readable. */
export const readableWidth = (svg: string): number =>
  Math.ceil((sizeOf(svg)[0] * minLabelSize) / smallestFontSize(svg));

export function sizeOf(svg: string): [width: number, height: number] {
  const [, width = 1, height = 1] = svg.match(/viewBox="0 0 ([\d.]+) ([\d.]+)"/)?.map(Number) ?? [];
  return [width, height];
}

/** Returns Infinity for a drawing without text. */
export const smallestFontSize = (svg: string): number =>
  Math.min(...[...svg.matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size)));
