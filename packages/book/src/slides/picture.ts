/** Prepares the picture of a slide, and chooses its place, so that its smallest text is readable from the back of a room. */
import { escapeHtml } from '@weekend/protocol/escape-html';
import { draw } from '../diagrams/draw.ts';
import { sizeOf, smallestFontSize } from '../diagrams/fit.ts';
import { imageFile, readFigure } from '../images.ts';
import type { Page } from '../pages.ts';
import type { Picture } from './from-chapter.ts';

/** The width and height that `theme.css` gives a picture: beside the text, above it, or on a slide of its own. */
const places = { columns: [650, 500], rows: [1136, 310], alone: [1216, 600] } as const;

type Place = keyof typeof places;

/** In pixels of a slide, which is 1280 pixels wide. A picture shares a slide only if its text is this large. */
const readableSize = 20;

export function placePicture(picture: Picture, page: Page): { svg: string; place: Place } {
  const drawings = picture.kind === 'mermaid' ? drawVariants(picture.code) : [imageElement(picture, page)];
  for (const svg of drawings)
    for (const place of ['columns', 'rows'] as const) if (textSize(svg, place) >= readableSize) return { svg, place };
  const largest = drawings.reduce((best, svg) => (textSize(svg, 'alone') > textSize(best, 'alone') ? svg : best));
  return { svg: drawings.find((svg) => textSize(svg, 'alone') >= readableSize) ?? largest, place: 'alone' };
}

export const pictureElement = (svg: string): string => `<div class="picture">${svg.replaceAll(/\n\s*/g, ' ')}</div>`;

/** The space of a talk's picture above one line of text and a question, and the smallest size of its labels. */
const talk = { width: 1168, height: 470, labelSize: 22.5 };

/** Draws a diagram in its written direction. Enlarges the labels of a figure, because figures are made for the book. */
export function drawForTalk(picture: Picture, page: Page): string {
  if (picture.kind === 'mermaid') return drawVariants(picture.code, talk.width / talk.height)[0] as string;
  const svg = imageElement(picture, page);
  const [width, height] = sizeOf(svg);
  const minSize = talk.labelSize / Math.min(talk.width / width, talk.height / height);
  return svg.replaceAll(/(?<=font-size=")[\d.]+/g, (size) => Math.max(Number(size), minSize).toFixed(1));
}

/** Returns the size of the smallest text of a drawing on the slide. Returns Infinity for an `<img>`. */
export function textSize(svg: string, place: Place): number {
  const [width, height] = sizeOf(svg);
  const scale = Math.min(places[place][0] / width, places[place][1] / height);
  return smallestFontSize(svg) * scale * (svg.includes('class="stretched"') ? maxStretch : 1);
}

/** Returns the drawings of a diagram, the preferred one first. A long flowchart may also run downwards. */
function drawVariants(code: string, maxAspectRatio: number = Infinity): string[] {
  if (code.startsWith('sequenceDiagram')) return [enlargeText(draw(code), maxAspectRatio)];
  const sources = [code, code.replace(/^flowchart LR/, 'flowchart TD')];
  // The labels of a flowchart's arrows have enough room for the size of its other texts.
  return sources.map((source) => draw(source, { layerSpacing: 24 }).replaceAll('font-size="11"', 'font-size="12.5"'));
}

const maxStretch = 1.6;

/** A sequence diagram has room between its rows. This widens it, and makes each text higher by the same factor. */
function enlargeText(svg: string, maxAspectRatio: number): string {
  const [width, height] = sizeOf(svg);
  const stretch = Math.max(1, Math.min(maxStretch, (maxAspectRatio * height) / width));
  const content = svg.replace(/^<svg.*?>|<\/svg>\s*$/gs, '');
  const group = `<g class="stretched" style="--stretch:${stretch}" transform="scale(${stretch} 1)">${content}</g>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${Math.round(width * stretch)} ${height}" class="drawn">${group}</svg>`;
}

/** Returns one of our figures as an `<svg>`, and any other image as an `<img>`. */
function imageElement({ file, caption }: Picture & { kind: 'figure' }, page: Page): string {
  const svg = readFigure(imageFile(file, page));
  if (!svg) return `<img src="${escapeHtml(file)}" alt="${escapeHtml(caption)}">`;
  return svg.replace('<svg ', `<svg role="img" aria-label="${escapeHtml(caption)}" `);
}
