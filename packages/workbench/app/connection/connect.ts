/** Adds the key and the language to the pages' requests for `/api`, and lets all tabs share their event streams. The static site has its own backend. */
import { language } from '../messages/words.ts';
import { uploadPreferences } from '../preferences.ts';
import { acceptKey, keyHeaders } from './key.ts';
import { SharedEventSource } from './shared-event-source.ts';

const fetchWithoutKey = fetch;

const fetchWithKey: typeof fetch = (input, init) => {
  if (typeof input !== 'string' || !input.startsWith('/api/')) return fetchWithoutKey(input, init);
  const headers = new Headers([...new Headers(init?.headers), ...keyHeaders(), ['Weekend-Language', language.peek()]]);
  return fetchWithoutKey(input, { ...init, headers });
};

acceptKey();
Object.assign(globalThis, { fetch: fetchWithKey, EventSource: SharedEventSource });
uploadPreferences();
