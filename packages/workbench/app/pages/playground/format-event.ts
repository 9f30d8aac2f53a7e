/** Translates the messages of invariants, which the worker creates in English. The server does the translation. */
import { signal } from '@preact/signals';
import { language } from '../../messages/words.ts';
import { getJson } from '../server.ts';

/** The last stage that the playground runs. The server's translations for it include those of the earlier stages. */
const stage = 'kv-store';

/** The translations, by language and English sentence. */
const translations = signal<Readonly<Record<string, string>>>({});
const requests = new Map<string, Promise<string>>();

/** Returns the English sentence until the translation has arrived. */
export function formatEvent(sentence: string, encoded = sentence): string {
  void formatEvents(sentence, encoded);
  return translations.value[keyOf(sentence)] ?? sentence;
}

export function formatEvents(sentence: string, encoded = sentence): Promise<string> {
  const key = keyOf(sentence);
  const found =
    requests.get(key) ?? (language.value === 'en' ? Promise.resolve(sentence) : fetched(key, sentence, encoded));
  requests.set(key, found);
  return found;
}

const keyOf = (sentence: string): string => `${language.value} ${sentence}`;

async function fetched(key: string, sentence: string, encoded: string): Promise<string> {
  const path = `/api/told/${stage}?${new URLSearchParams({ sentence: encoded })}`;
  const answer = await getJson<{ sentence: string }>(path).catch(() => ({ sentence }));
  translations.value = { ...translations.value, [key]: answer.sentence };
  return answer.sentence;
}
