/** Stores the pages' preferences in `.weekend/preferences.json`. A browser's storage belongs to one port, and a restart changes the port. */
import { join } from 'node:path';
import { tryReadJson, withLock, writeFileAtomic } from '@weekend/system/files/atomic-file';
import { isPreference } from './is-preference.ts';

const fileIn = (root: string): string => join(root, '.weekend', 'preferences.json');

/** Returns the valid entries. A damaged file counts as empty. */
export const readPreferences = (root: string): [string, string][] =>
  Object.entries<string>(Object(tryReadJson(fileIn(root)))).filter(([key, value]) => isPreference(key, value));

/** Returns false if the file cannot be written. */
export function writePreference(root: string, key: string, value: string): boolean {
  try {
    withLock(join(root, '.weekend'), () =>
      writeFileAtomic(fileIn(root), JSON.stringify({ ...Object.fromEntries(readPreferences(root)), [key]: value })),
    );
    return true;
  } catch {
    return false;
  }
}
