/** Handles the flags that every command accepts: `--lang en|ja` and `--plain`. */

import { didYouMean } from '@weekend/messages/did-you-mean';
import { languages, setLanguage } from '@weekend/messages/language';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/system/errors';

/** Applies the flags to this process and its children, and returns the arguments without them. */
export function applyGlobalFlags(args: readonly string[]): string[] {
  const rest: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const word = args[i] as string;
    // Arguments after `--` belong to another program.
    if (word === '--') return [...rest, ...args.slice(i)];
    if (word === '--plain') bePlain();
    else if (word === '--lang') setLanguage(parseLanguage(args[++i]));
    else if (word.startsWith('--lang=')) setLanguage(parseLanguage(word.slice('--lang='.length)));
    else rest.push(word);
  }
  return rest;
}

/** Turns off colours, links and redrawn lines. */
function bePlain(): void {
  process.env.WEEKEND_PLAIN = '1';
  process.env.NO_COLOR = '1';
}

function parseLanguage(word: string | undefined): (typeof languages)[number] {
  const found = languages.find((each) => each === word);
  if (found) return found;
  const meant = didYouMean(word ?? '', languages);
  const problem = word === undefined ? t('lang-missing') : t('lang-unknown', { word, meant });
  const [some, last] = languages;
  throw new UserError(t('lang-wrong', { is: problem, languages: t('or', { some, last }) }));
}
