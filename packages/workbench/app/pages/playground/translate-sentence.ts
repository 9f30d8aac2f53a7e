/** Translates a message of the playground's worker, which sends a broken contract as an encoded text. */
import { formatMistake, mistakeText } from '@weekend/grading/texts';
import { parseText } from '@weekend/protocol/encoded-text';
import { translate } from '@weekend/workshop/texts/translate';
import { language } from '../../messages/words.ts';

export function translateSentence(sentence: string): string {
  const { id = '', values } = parseText(sentence) ?? {};
  // The texts of the last stage that the playground runs include those of the earlier stages.
  const text = mistakeText('kv-store', { id, values: { places: [], ...values } }, language.value);
  return text ? formatMistake(text, language.value) : translate(sentence);
}
