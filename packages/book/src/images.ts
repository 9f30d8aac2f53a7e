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

/** Returns an image as a data URL. In an `<img>`, an SVG keeps its own styles, and they do not affect the page. */
export function readDataUrl(file: string): string {
  if (!existsSync(file)) throw new Error(`The image ${file} is missing. Put it there, or correct its path`);
  if (!isImage(file)) throw new Error(`The image ${file} has an unsupported format. Save it as PNG, JPEG or SVG`);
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
