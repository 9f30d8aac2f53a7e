/** Encodes the plain words as ids with values, so that the program that displays them can choose the language. */
import { decodeText, encodeText } from '@weekend/protocol/encoded-text';
import * as en from './en.ts';
import * as ja from './ja.ts';

export type Language = 'en' | 'ja';

export type Values = Readonly<Record<string, string | number>>;

const templatesOf = ({ messages, phrases }: typeof ja): Record<string, string> =>
  Object.fromEntries([
    ...Object.entries(phrases).map(([id, text]) => [`run ${id}`, text]),
    ...Object.entries(messages).flatMap(([id, [sentence, label]]) => [
      [`message ${id}`, sentence],
      [`label ${id}`, label],
    ]),
  ]);

/** The templates for `decodeText`. */
export const wordTemplates: Readonly<Record<Language, Record<string, string>>> = {
  en: templatesOf(en),
  ja: templatesOf(ja),
};

export const phrase = (id: keyof typeof en.phrases, values?: Values): string => encodeText(`run ${id}`, values);

export const decodeWords = (encoded: string, language: Language): string =>
  decodeText(encoded, wordTemplates[language]);

/** Returns a value as JSON, so that an empty string is visible. Cuts a long value. */
export function formatValue(value: unknown): string {
  const text = String(JSON.stringify(value));
  return text.length > 24 ? `${text.slice(0, 20)}…` : text;
}

/** Returns, for example, `1, 1, 4`. Shows only the ends of a long log. */
export function formatTerms(entries: readonly { term: number }[]): string {
  const terms = entries.map(({ term }) => term);
  return (terms.length > 12 ? [...terms.slice(0, 4), '…', ...terms.slice(-4)] : terms).join(', ');
}

/** Keeps the first items of a long list, and counts the others. */
export const firstItems = (items: readonly string[], most = 3): string[] =>
  items.length > most
    ? [...items.slice(0, most - 1), phrase('more-items', { count: items.length - most + 1 })]
    : [...items];
