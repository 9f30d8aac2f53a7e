/** Reads the colours of the page's styles for the canvas, once per theme. */

import type { Words } from '../../../messages/en.ts';
import { termColour, termColours } from '../../../term-colour.ts';

export interface CanvasColors {
  paper: string;
  line: string;
  faint: string;
  text: string;
  alarm: string;
  accent: string;
  onTerm: string;
  font: string;
  term(term: number | null): string;
}

export function readCanvasColors(element: Element): CanvasColors {
  const style = getComputedStyle(element);
  const value = (name: string): string => style.getPropertyValue(name).trim();
  const terms = Array.from({ length: termColours }, (_, i) => value(`--term-${i}`));
  return {
    paper: value('--surface'),
    line: value('--ring-line'),
    faint: value('--faint'),
    text: value('--text'),
    alarm: value('--alarm'),
    accent: value('--accent'),
    onTerm: value('--on-term'),
    font: style.fontFamily,
    term: (term) => terms[termColour(term)] ?? value('--text'),
  };
}

/** The canvas and its settings. */
export interface Canvas {
  pen: CanvasRenderingContext2D;
  /** The width and height in CSS pixels. */
  side: number;
  ratio: number;
  ink: CanvasColors;
  /** The words that are drawn on the canvas, in the language of the page. */
  words: Pick<Words['playground'], 'whys' | 'client'>;
}
