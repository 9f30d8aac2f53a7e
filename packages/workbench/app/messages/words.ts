/**
 * The texts of the pages in the user's language: the one chosen on the page, otherwise that of the command, otherwise that of the
 * browser. The server is informed, because it creates grades, hints and messages.
 */
import { batch, effect, signal } from '@preact/signals';
import { completeTranslation, type Language, languages } from '@weekend/protocol/language';
import { readPreference, savePreference } from '../preferences.ts';
import { en, type Words } from './en.ts';

export const language = signal<Language>('en');

export const words = signal<Words>(en);

/** Loads each language only when it is needed. */
const load: Record<Language, () => Promise<Words>> = {
  en: async () => en,
  ja: async () => completeTranslation(en, (await import('./ja.ts')).ja),
};

const key = 'weekend-language';

const known = (text: string | null | undefined): Language | undefined =>
  languages.find((each) => text?.toLowerCase().split('-')[0] === each);

/** The language of the command that started the workbench. The server writes it into the page. */
let server = known(document.documentElement.dataset.command);

export function firstWords(): Promise<void> {
  const wished = navigator.languages.map(known).find((each) => each !== undefined);
  return speak(known(readPreference(key)) ?? server ?? wished ?? 'en');
}

export function chooseLanguage(chosen: Language): Promise<void> {
  savePreference(key, chosen);
  return speak(chosen);
}

async function speak(chosen: Language): Promise<void> {
  const [loaded] = await Promise.all([load[chosen](), tellServer(chosen)]);
  batch(() => {
    language.value = chosen;
    words.value = loaded;
  });
}

/**
 * Sends the chosen language to the server. Ignores errors, because every page shows a message if the server does not respond.
 */
async function tellServer(chosen: Language): Promise<void> {
  if (chosen === (server ?? 'en')) return;
  const response = await fetch(`/api/language/${chosen}`, { method: 'POST' }).catch(() => undefined);
  if (response?.ok) server = chosen;
}

effect(() => {
  document.documentElement.lang = language.value;
});
