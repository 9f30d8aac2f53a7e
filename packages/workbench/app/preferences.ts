/** Stores the user's choices, such as the theme, in the browser and on the workbench's server. If both fail, they last until a reload. */
import { isPreference } from '../server/is-preference.ts';
import { isSite } from './is-site.ts';

/** The server writes its preferences into the page. They can be newer than those that the browser has for this port. */
const onServer = new URLSearchParams(document.documentElement.dataset.preferences);

export const readPreference = (key: string): string | null =>
  onServer.get(key) ?? withStorage((storage) => storage.getItem(key));

export function savePreference(key: string, value: string): void {
  withStorage((storage) => storage.setItem(key, value));
  upload(key, value);
}

/** Sends the preferences that only this browser has, such as those of an earlier release. */
export function uploadPreferences(): void {
  for (const [key, value] of withStorage(Object.entries<string>) ?? []) if (!onServer.has(key)) upload(key, value);
}

function upload(key: string, value: string): void {
  if (isSite || !isPreference(key, value)) return;
  onServer.set(key, value);
  fetch(`/api/preferences/${key}/${value}`, { method: 'POST', keepalive: true }).catch(() => {});
}

/** Returns null if the browser's storage is full or forbidden. */
export function withStorage<Result>(use: (storage: Storage) => Result): Result | null {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}
