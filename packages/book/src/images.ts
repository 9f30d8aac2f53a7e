/** Reads the image files of pages and slides. They are embedded, so that a page needs no other file. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, resolve } from 'node:path';
import { unescape as decodeAddress } from 'node:querystring';
import { withoutStyle } from './figures/chart.ts';
import type { Page } from './pages.ts';
import { docs } from './paths.ts';

const types: Readonly<Record<string, string>> = {
  '.png': 'png',
  '.jpg': 'jpeg',
  '.jpeg': 'jpeg',
  '.gif': 'gif',
  '.webp': 'webp',
  '.avif': 'avif',
  '.bmp': 'bmp',
  '.svg': 'svg+xml',
};

const typeOf = (file: string): string | undefined => types[extname(file).toLowerCase()];

export const imageFile = (address: string, { source }: Page): string =>
  resolve(docs, dirname(source), decodeAddress(address));

export const isImage = (file: string): boolean => typeOf(file) !== undefined && existsSync(file);

/** Returns the data URL of a slide's image. Otherwise warns and returns undefined: the image may lie beside the built slides. */
export function embedImage(address: string, page: Page): string | undefined {
  const file = imageFile(address, page);
  if (isImage(file)) return readDataUrl(file);
  const problem = existsSync(file)
    ? 'has an unsupported format. To embed it, save it as PNG, JPEG or SVG'
    : 'is missing. To embed it, put it there, or correct its path';
  console.warn(`Warning in docs/${page.source}: the image ${file} ${problem}. The slide keeps the address ${address}.`);
  return undefined;
}

/** Returns an image as a data URL. In an `<img>`, an SVG keeps its own styles, and they do not affect the page. */
export function readDataUrl(file: string): string {
  // A browser shows an SVG file only if it declares its namespace.
  const svg = readSvg(file)?.replace(/<svg(?=[\s>])(?![^>]*\sxmlns\s*=)/, '$& xmlns="http://www.w3.org/2000/svg"');
  return `data:image/${typeOf(file)};base64,${(svg ? Buffer.from(svg) : readFileSync(file)).toString('base64')}`;
}

/** Returns one of our figures without its colours, so that it uses those of the page. Returns undefined for any other image. */
export function readFigure(file: string): string | undefined {
  const svg = readSvg(file);
  return svg && withoutStyle(svg) !== svg ? withoutStyle(svg) : undefined;
}

const readSvg = (file: string): string | undefined =>
  isImage(file) && typeOf(file) === 'svg+xml' ? readFileSync(file, 'utf8') : undefined;
