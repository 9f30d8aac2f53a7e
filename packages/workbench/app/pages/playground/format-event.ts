/** Shows the messages of invariants, which the worker creates in English. The translations are large, so they load on first use. */
import { type Signal, signal } from '@preact/signals';
import { language } from '../../messages/words.ts';

const translator: Signal<typeof import('./translate-sentence.ts') | undefined> = signal(undefined);

export async function loadTranslator(): Promise<void> {
  if (language.peek() !== 'en') translator.value = await import('./translate-sentence.ts').catch(() => undefined);
}

/** Returns the English sentence until the translations have loaded. */
export function formatEvent(sentence: string, encoded = sentence): string {
  void loadTranslator();
  return language.value === 'en' ? sentence : (translator.value?.translateSentence(encoded) ?? sentence);
}
