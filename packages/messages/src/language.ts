/** Chooses the language of the commands from `--lang`, WEEKEND_LANG, LC_ALL, LC_MESSAGES and LANG, in this order. */

import type { Language } from '@weekend/protocol/language';

export { type Language, languages } from '@weekend/protocol/language';

// The restrictions for a student's code remove the global.
const { process } = globalThis;

export const language = (env: NodeJS.ProcessEnv = process.env): Language => requestedLanguage(env) ?? 'en';

/** Returns the language that the environment selects, or undefined if none is set, for example on Windows. */
export function requestedLanguage(env: NodeJS.ProcessEnv = process.env): Language | undefined {
  const requestedLocale = env.WEEKEND_LANG || env.LC_ALL || env.LC_MESSAGES || env.LANG || '';
  if (/^(C|POSIX)?(\.|$)/.test(requestedLocale)) return undefined;
  return /^ja(?![a-z])/i.test(requestedLocale) ? 'ja' : 'en';
}

/** Changes the language of this process and of its later child processes. */
export function setLanguage(language: Language): void {
  process.env.WEEKEND_LANG = language;
}

/** Calls `createTexts`, which must be synchronous, in another language than that of this process. */
export function inLanguage<Texts>(language: Language, createTexts: () => Texts): Texts {
  const before = process.env.WEEKEND_LANG ?? '';
  setLanguage(language);
  try {
    return createTexts();
  } finally {
    process.env.WEEKEND_LANG = before;
  }
}
