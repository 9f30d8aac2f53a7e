/**
 * Stores the student's files and progress in `localStorage`. Each file has its own key, so that two tabs can edit different
 * files. Later versions of the site must keep these keys.
 */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { withStorage } from '../../app/preferences.ts';
import { addVersion, isWorthKeeping, type Version } from '../../server/editor/versions.ts';
import { type Entries, withEditTimes } from './edit-times.ts';

const prefix = 'raft-weekend:';
const versionsPrefix = 'raft-weekend-versions:';

/** The entries that the browser refused to store. */
const unsaved: Signal<Entries> = signal({});

export const hasUnsaved: ReadonlySignal<boolean> = computed(() => Object.keys(unsaved.value).length > 0);

/** All entries by their paths, including the unsaved ones. */
export const stored: Signal<Entries> = signal(readAll());

/** Saves these entries, and retries the unsaved ones. */
export function store(changes: Entries): void {
  const entries = withEditTimes(stored.peek(), changes);
  for (const [path, after] of Object.entries(entries)) {
    const text = path.startsWith('exercises/') ? stored.peek()[path] : undefined;
    if (text && isWorthKeeping({ at: Date.now(), text }, after, readVersions(path)[0])) keepVersion(path, text);
  }
  const pending = Object.entries({ ...unsaved.peek(), ...entries });
  unsaved.value = Object.fromEntries(pending.filter(([path, text]) => !writeWork(prefix + path, text)));
  stored.value = { ...stored.peek(), ...entries };
}

export function remove(path: string): void {
  keepVersion(path, stored.peek()[path] ?? '');
  const { [path]: _, ...others } = unsaved.peek();
  unsaved.value = others;
  if (path in readAll()) localStorage.removeItem(prefix + path);
  refresh();
}

/** Returns the earlier versions of a file, newest first. */
export const readVersions = (path: string): Version[] =>
  withStorage((storage) => [...JSON.parse(storage.getItem(versionsPrefix + path) ?? '[]')]) ?? [];

export function keepVersion(path: string, text: string, points?: number): void {
  const version = { at: Date.now(), text, ...(points !== undefined && { points }) };
  if (text !== '') tryWrite(versionsPrefix + path, JSON.stringify(addVersion(readVersions(path), version)));
}

/** Deletes earlier versions, file by file, if the current work needs their space. */
function writeWork(key: string, text: string): boolean {
  if (tryWrite(key, text)) return true;
  return Object.keys(readAll(versionsPrefix)).some((path) => {
    localStorage.removeItem(versionsPrefix + path);
    return tryWrite(key, text);
  });
}

const tryWrite = (key: string, text: string): boolean => withStorage((storage) => storage.setItem(key, text)) !== null;

function readAll(start = prefix): Entries {
  const own = (withStorage(Object.entries<string>) ?? []).filter(([key]) => key.startsWith(start));
  return Object.fromEntries(own.map(([key, text]) => [key.slice(start.length), text]));
}

function refresh(): void {
  stored.value = { ...readAll(), ...unsaved.peek() };
}

addEventListener('storage', refresh);
// A page in the browser's back-forward cache receives no storage events.
addEventListener('pageshow', refresh);
addEventListener('beforeunload', (event) => {
  if (hasUnsaved.peek()) event.preventDefault();
});
