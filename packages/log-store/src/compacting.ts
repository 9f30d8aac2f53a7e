/**
 * Deletes old data from the store on disk, so that the student's log store does not have to. When one save replaces
 * every field, the older data is no longer needed. From time to time, such a save goes to a new, empty part of the
 * store, and the old part is deleted.
 */
import { type Changes, isTail } from '@weekend/protocol';
import type { LogStore, OpenedLog, Saved } from './log-store.ts';
import { splitSave } from './split-save.ts';
import { type ClearableStore, clearPart, findPart, markPart, partOf } from './store-parts.ts';

/** The minimum number of saves before a new part is started. A new part needs three syncs, so it must be rare. */
const defaultMinSaves = 50;

export interface CompactedLog extends OpenedLog {
  /**
   * Saves as `OpenedLog` does, but the caller must not change `changes` afterwards. With `after`, the save takes effect when
   * `after` has resolved. Such a save can be large: other work continues while it is written.
   */
  save(changes: Changes<Saved>, after?: Promise<void>): Promise<void>;
}

export const compactingLogStore = (logStore: LogStore, minSaves = defaultMinSaves) => ({
  async open(store: ClearableStore): Promise<CompactedLog> {
    const part = await findPart(store);
    const log = await logStore.open(partOf(store, part));
    return new CompactingLog(logStore, store, log, part, minSaves);
  },
});

class CompactingLog implements CompactedLog {
  readonly saved: Saved;
  readonly #logStore: LogStore;
  readonly #store: ClearableStore;
  readonly #minSaves: number;
  /** The names of all fields that are saved. */
  readonly #fields: Set<string>;
  #log: OpenedLog;
  #part: number;
  #saves = 0;
  #isClosed = false;
  /** The current move of the log to a new part, or another save that takes long. Later saves wait for it. */
  #move: Promise<void> | undefined;
  /** Resolves when the old part of the store is deleted. */
  #cleanup: Promise<void> = Promise.resolve();

  constructor(logStore: LogStore, store: ClearableStore, log: OpenedLog, part: number, minSaves: number) {
    // A copy, so that the caller can remove fields without changing the object of the student's log store.
    this.saved = { ...log.saved };
    this.#logStore = logStore;
    this.#store = store;
    this.#minSaves = minSaves;
    this.#fields = new Set(Object.keys(log.saved));
    this.#log = log;
    this.#part = part;
  }

  save(changes: Changes<Saved>, after?: Promise<void>): Promise<void> {
    if (this.#isClosed) return Promise.reject(new Error('Cannot save: the log is closed'));
    return this.#save(changes, after);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    // Waits for the current move of the log. A save that waited for it can then start another move, so this is a loop. It ends
    // because a failed move stays in `#move`.
    for (let last: Promise<void> | undefined; this.#move !== last;) {
      last = this.#move;
      await last?.catch(() => {});
    }
    await this.#log.close();
    await this.#cleanup;
  }

  #save(changes: Changes<Saved>, after?: Promise<void>): Promise<void> {
    if (this.#move !== undefined) return this.#move.then(() => this.#save(changes, after));
    this.#saves += 1;
    const replacesAll = this.#replacesAll(changes);
    for (const [field, value] of Object.entries(changes))
      if (value === undefined) this.#fields.delete(field);
      else this.#fields.add(field);
    if (!after && (!replacesAll || this.#saves <= this.#minSaves)) return this.#log.save(changes);
    const move = replacesAll
      ? this.#continueInNewPart(changes, after)
      : Promise.resolve(after).then(() => this.#log.save(changes));
    this.#move = move;
    // If the move fails, `#move` stays set, so that all later saves fail too. Only a restart can find out which part is the current
    // one.
    return move.then(() => {
      this.#move = undefined;
    });
  }

  #replacesAll(changes: Changes<Saved>): boolean {
    const isReplaced = (field: string) => changes[field] !== undefined && !isTail(changes[field]);
    return this.#fields.size > 0 && [...this.#fields].every(isReplaced);
  }

  async #continueInNewPart(changes: Changes<Saved>, after?: Promise<void>): Promise<void> {
    await this.#cleanup;
    const [old, oldPart, part] = [this.#log, this.#part, this.#part + 1];
    const log = await this.#logStore.open(partOf(this.#store, part));
    for (const part of splitSave(changes)) await log.save(part);
    await after;
    await markPart(this.#store, part);
    this.#log = log;
    this.#part = part;
    this.#saves = 0;
    this.#cleanup = old
      .close()
      .then(() => clearPart(this.#store, oldPart))
      // If the cleanup fails, the next start deletes the old part.
      .catch(() => {});
  }
}
