/** Adds a suggestion to an error message about an unknown name. */
import { closestName } from '@weekend/protocol/closest-name';
import { t } from './t.ts';

/** Returns ` (did you mean "election"?)` in the user's language, or an empty text if no name is similar. */
export function didYouMean(word: string, names: readonly string[]): string {
  const name = closestName(word, names);
  return name === undefined ? '' : t('meant', { name });
}
