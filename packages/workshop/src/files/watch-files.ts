/**
 * Reports saved files. Uses the file events of the system, and also checks the files regularly, because some systems send no
 * events, and macOS starts to send them late. Some editors first empty or replace the file, so a save is reported only when the text no longer changes.
 */
import { type FSWatcher, lstatSync, readFileSync, statSync, watch } from 'node:fs';
import { dirname, join } from 'node:path';
import { isModule, listHelpers } from './list-modules.ts';

export interface FileWatcher {
  /** The interval of the regular checks in milliseconds. */
  everyMs: number;
  signal: AbortSignal;
  /** Called when the text of a file, or one of its helper files, has changed. */
  onSave(file: string): void;
  onGone(file: string): void;
}

export function watchFiles(files: readonly string[], watcher: FileWatcher): void {
  const followed = files.map((file) => new Followed(file, watcher));
  const timer = setInterval(() => {
    for (const each of followed) each.check();
  }, watcher.everyMs);
  watcher.signal.addEventListener('abort', () => {
    clearInterval(timer);
    for (const each of followed) each.close();
  });
}

/**
 * A save is complete when the file has not changed for `settledMs`. While an editor saves, the file can be empty or missing for up
 * to `timeoutMs`.
 */
const settledMs = 10;
const timeoutMs = 400;

class Followed {
  readonly #file: string;
  readonly #following: FileWatcher;
  #known: string;
  #lastStamp: string;
  /** The watcher of each folder. */
  readonly #watchers = new Map<string, FSWatcher>();
  #timer: NodeJS.Timeout | undefined;

  constructor(file: string, watcher: FileWatcher) {
    this.#file = file;
    this.#following = watcher;
    this.#known = contentsOf(file);
    this.#lastStamp = this.#known;
    this.#listen();
  }

  /** Compares the file with its last known text. An event does not say what has changed, or whether the save is complete. */
  check(): void {
    this.#listen();
    if (this.#timer !== undefined) return;
    const now = contentsOf(this.#file);
    if (now === this.#known) return;
    this.#lastStamp = now;
    this.#settle(0);
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const watcher of this.#watchers.values()) watcher.close();
  }

  #settle(waitedMs: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const now = contentsOf(this.#file);
      const isBetween = now === '' || now === missingFile;
      if (now !== this.#lastStamp || (isBetween && waitedMs < timeoutMs)) {
        this.#lastStamp = now;
        this.#settle(waitedMs + settledMs);
      } else if (now !== this.#known) {
        this.#known = now;
        if (now === missingFile) this.#following.onGone(this.#file);
        else this.#following.onSave(this.#file);
      }
    }, settledMs);
  }

  /** Watches the folders, because replacing a file would end a watch on the file itself. */
  #listen(): void {
    for (const folder of [this.#file, ...helpersOf(this.#file)].map(dirname)) {
      if (this.#watchers.has(folder)) continue;
      try {
        const watcher = watch(folder, { persistent: false }, () => this.check());
        this.#watchers.set(folder, watcher);
        watcher.on('error', () => {
          watcher.close();
          this.#watchers.delete(folder);
        });
      } catch {
        // The system allows no more watches, or the folder is missing. The regular checks are enough.
      }
    }
  }
}

const missingFile = '\u0000gone';

/** Returns the file's text, followed by a value that changes with its helper files, or when a file replaces a link. */
function contentsOf(file: string): string {
  try {
    const text = readFileSync(file, 'utf8');
    return text === '' ? '' : [text, lstatSync(file).isSymbolicLink(), ...helpersOf(file).map(stampOf)].join('');
  } catch {
    return missingFile;
  }
}

const helpersOf = (file: string): string[] =>
  isModule(file) ? listHelpers(file).map((path) => join(dirname(file), path)) : [];

function stampOf(file: string): string {
  const found = statSync(file, { throwIfNoEntry: false });
  return `\u0000${file} ${found?.mtimeMs} ${found?.size}`;
}
