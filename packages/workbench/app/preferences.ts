/** Stores the user's choices, such as the theme. If the browser's storage is full or forbidden, they last until a reload. */

export function readPreference(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

export function savePreference(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // The choice still applies to the open page.
  }
}
