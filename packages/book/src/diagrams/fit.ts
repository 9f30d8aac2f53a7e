/** Measures drawings, and keeps their labels readable in the narrow column beside the workbench's editor. */
import { draw } from './draw.ts';

/** In pixels. A drawing scrolls instead of making its labels smaller. */
const minLabelSize = 8;

/** In pixels. In a window of 1280 pixels, the column beside the editor has 455, so a drawing of this width scrolls only a little. */
const maxWidth = 500;

/** Draws a diagram in its written direction. Draws it from top to bottom if it would scroll far. */
export function drawForPage(code: string): string {
  const written = draw(code);
  if (readableWidth(written) <= maxWidth) return written;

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
