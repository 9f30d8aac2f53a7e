/**
 * Detects when a student saves a file. Uses file system events, and also checks regularly because some network drives and
 * containers have no events. Editors write in several steps, so a file counts as saved when it has not changed for a moment.
 */
import { type FSWatcher, statSync, watch } from 'node:fs';
import { join } from 'node:path';
import { listModules } from '../editor/list-modules.ts';

/** The time without changes after which a file counts as saved, and the interval of the checks. In milliseconds. */
const settled = 40;
const lookEvery = 1000;

export interface Saved {
  close(): void;
}

/** Watches folders for saved files. `onSaved` receives the name of each folder in `home` in which a module has changed. */
export function watchFolders(home: string, folders: readonly string[], onSaved: (folder: string) => void): Saved {
  const timers = new Map<string, NodeJS.Timeout>();
  const seen = new Map(folders.map((folder) => [folder, stampOf(join(home, folder))]));

  // Reports a folder if its modules have changed. Runs after file system events and also regularly, but reports each
  // change only once.
  const look = (folder: string) => {
    const stamp = stampOf(join(home, folder));
    if (stamp === seen.get(folder)) return;
    seen.set(folder, stamp);
    onSaved(folder);
  };
  const soon = (folder: string) => {
    clearTimeout(timers.get(folder));
    timers.set(
      folder,
      setTimeout(() => look(folder), settled),
    );
  };

  const watchers = folders.flatMap((folder) => watcherOf(join(home, folder), () => soon(folder)));
  const polling = setInterval(() => {
    for (const folder of folders) soon(folder);
  }, lookEvery);
  polling.unref();

  return {
    close() {
      clearInterval(polling);
      for (const timer of timers.values()) clearTimeout(timer);
      for (const watcher of watchers) watcher.close();
    },
  };
}

function watcherOf(folder: string, onChange: () => void): FSWatcher[] {
  try {
    // If the watcher fails later, the regular checks continue.
    return [watch(folder, onChange).on('error', () => {})];
  } catch {
    return [];
  }
}

/** Returns the time and size of each module in a folder as a text that changes when a file is saved. */
function stampOf(folder: string): string {
  try {
    return listModules(folder)
      .map((name) => {
        const { mtimeMs, size } = statSync(join(folder, name));
        return `${name} ${mtimeMs} ${size}`;
      })
      .join('\n');
  } catch {
    // While an editor replaces a file, it is missing for a moment. The next check finds it.
    return '';
  }
}
