/** The languages of all texts. English replaces a text that has no translation. */
import { isRecord } from './json.ts';

export const languages = ['en', 'ja'] as const;

export type Language = (typeof languages)[number];

/** A translation of a catalogue. Any text can be missing, but a function must accept the values of the English one. */
export type PartialTranslation<English> = English extends string | readonly unknown[] | ((...values: never) => unknown)
  ? English
  : { readonly [Key in keyof English]?: PartialTranslation<English[Key]> };

/** Returns the translation, with English in place of each missing text. */
export function completeTranslation<English>(
  english: English,
  translation: PartialTranslation<NoInfer<English>> | undefined,
): English {
  if (!isRecord(english) || !isRecord(translation)) return (translation ?? english) as English;
  const complete: Record<string, unknown> = { ...english };
  for (const [key, text] of Object.entries(translation))
    complete[key] = completeTranslation(english[key], text as never);
  return complete as English;
}
