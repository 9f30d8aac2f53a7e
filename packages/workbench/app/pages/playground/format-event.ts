/** Shows the errors of the student's code in the page's language. The translations are large, so they load on first use. */
import { type Signal, signal } from '@preact/signals';
import { language } from '../../messages/words.ts';

const translator: Signal<typeof import('./translate-sentence.ts') | undefined> = signal(undefined);

/** Returns the English sentence until the translations have loaded. */
export function formatEvent(sentence: string, encoded = sentence): string {
  if (language.value === 'en') return sentence;
  import('./translate-sentence.ts').then((loaded) => (translator.value = loaded)).catch(() => {});
  return translator.value?.translateSentence(encoded) ?? sentence;
}
