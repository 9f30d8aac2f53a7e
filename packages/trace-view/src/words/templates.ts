/** Encodes the plain words as ids with values, so that the program that displays them can choose the language. */

import { encodeText, renderText } from '@weekend/protocol/encoded-text';
import { escapeInvisible } from '@weekend/protocol/escape-invisible';
import type { Language } from '@weekend/protocol/language';
import * as en from './en.ts';
import * as ja from './ja.ts';

export type { Language };

export type Values = Readonly<Record<string, string | number>>;

const templatesOf = ({ messages, phrases }: typeof ja): Record<string, string> =>
  Object.fromEntries([
    ...Object.entries(phrases).map(([id, text]) => [`run ${id}`, text]),
    ...Object.entries(messages).flatMap(([id, [sentence, label]]) => [
      [`message ${id}`, sentence],
      [`label ${id}`, label],
    ]),
  ]);

/** The templates for `renderText`. */
export const wordTemplates: Readonly<Record<Language, Record<string, string>>> = {
  en: templatesOf(en),
  ja: templatesOf(ja),
};

export const phrase = (id: keyof typeof en.phrases, values?: Values): string => encodeText(`run ${id}`, values);

export const decodeWords = (encoded: string, language: Language): string =>
  renderText(encoded, wordTemplates[language]);

/** Returns a value as JSON, so that an empty string is visible. Cuts a long value. */
export function formatValue(value: unknown): string {
  const text = String(JSON.stringify(value));
  return escapeInvisible(text.length > 24 ? `${text.slice(0, 20)}…` : text);
}

/** Returns, for example, `1, 1, 4`. Counts the equal terms of a long log, as in `1, 4 (×100)`, and leaves out its middle. */
export function formatTerms(entries: readonly { term: number }[]): string {
  const terms = entries.map(({ term }) => term);
  if (terms.length <= 16) return terms.join(', ');
  const starts = terms.flatMap((term, i) => (term === terms[i - 1] ? [] : [i]));
  const runs = starts.map((start, i) =>
    `${terms[start]} (×${(starts[i + 1] ?? terms.length) - start})`.replace(' (×1)', ''),
  );
  return (runs.length > 8 ? [...runs.slice(0, 3), '…', ...runs.slice(-4)] : runs).join(', ');
}

/** Keeps the first items of a long list, and counts the others. */
export const firstItems = (items: readonly string[], most = 3): string[] =>
  items.length > most
    ? [...items.slice(0, most - 1), phrase('more-items', { count: items.length - most + 1 })]
    : [...items];
