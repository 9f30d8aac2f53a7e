/** Returns the key of a shortcut. For a letter of another script, such as Cyrillic, this is the letter at its place on a US keyboard. */
export function shortcutKey({ key, code }: Pick<KeyboardEvent, 'key' | 'code'>): string {
  // An active input method reports `Process`.
  const isForeign = /[^ -~]|^Process$/.test(key) && code.startsWith('Key');
  return isForeign ? code.slice('Key'.length).toLowerCase() : key;
}
