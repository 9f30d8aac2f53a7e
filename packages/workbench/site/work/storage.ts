/**
 * Stores the learner's files and progress in `localStorage`. Each file has its own key, so that two tabs can edit different
 * files. Later versions of the site must keep these keys.
 */
import { type Signal, signal } from '@preact/signals';

type Entries = Readonly<Record<string, string>>;

const prefix = 'raft-weekend:';

/** The entries that the browser refused to store. */
export const unsaved: Signal<Entries> = signal({});

/** All entries by their paths, including the unsaved ones. */
export const stored: Signal<Entries> = signal(readAll());

/** Saves these entries, and retries the unsaved ones. */
export function store(entries: Entries): void {
  const pending = Object.entries({ ...unsaved.peek(), ...entries });
  unsaved.value = Object.fromEntries(pending.filter(([path, text]) => !tryWrite(path, text)));
  stored.value = { ...stored.peek(), ...entries };
}

export function remove(path: string): void {
  const { [path]: _, ...others } = unsaved.peek();
  unsaved.value = others;
  if (path in readAll()) localStorage.removeItem(prefix + path);
  refresh();
}

function tryWrite(path: string, text: string): boolean {
  try {
    localStorage.setItem(prefix + path, text);
    return true;
  } catch {
    return false;
  }
}

function readAll(): Entries {
  try {
    const own = Object.entries(localStorage).filter(([key]) => key.startsWith(prefix));
    return Object.fromEntries(own.map(([key, text]) => [key.slice(prefix.length), text]));
  } catch {
    return {};
  }
}

function refresh(): void {
  stored.value = { ...readAll(), ...unsaved.peek() };
}

addEventListener('storage', refresh);
// A page in the browser's back-forward cache receives no storage events.
addEventListener('pageshow', refresh);
addEventListener('beforeunload', (event) => {
  if (Object.keys(unsaved.peek()).length > 0) event.preventDefault();
});
