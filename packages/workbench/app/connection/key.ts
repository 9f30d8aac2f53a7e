/** Keeps the secret that the API requires. The browser's storage belongs to one port, so other servers cannot read it. */
import { readPreference, savePreference } from '../preferences.ts';

const name = 'weekend-key';

/** The server puts the key into the page only if the address has the right token. */
const { key } = document.documentElement.dataset;

/** Shares the key with the other tabs, and removes the token from the address, because users copy addresses. */
export function acceptKey(): void {
  if (!key) return;
  savePreference(name, key);
  const url = new URL(location.href);
  url.searchParams.delete('token');
  history.replaceState(history.state, '', url);
}

/** Prefers the stored key, because another tab may have opened the link of a restarted workbench. */
export const keyHeaders = (): [string, string][] => [['Weekend-Key', readPreference(name) ?? key ?? '']];
