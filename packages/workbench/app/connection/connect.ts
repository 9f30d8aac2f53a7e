/** Adds the key to the pages' requests for `/api`, and lets all tabs share their event streams. The static site has its own backend. */
import { uploadPreferences } from '../preferences.ts';
import { acceptKey, keyHeaders } from './key.ts';
import { SharedEventSource } from './shared-event-source.ts';

const fetchWithoutKey = fetch;

const fetchWithKey: typeof fetch = (input, init) => {
  if (typeof input !== 'string' || !input.startsWith('/api/')) return fetchWithoutKey(input, init);
  return fetchWithoutKey(input, { ...init, headers: [...new Headers(init?.headers), ...keyHeaders()] });
};

acceptKey();
Object.assign(globalThis, { fetch: fetchWithKey, EventSource: SharedEventSource });
uploadPreferences();
