/**
 * Combines the saves of several handler calls into one. After a crash, either all of these saves exist or none, and the
 * log store writes one record instead of one for each call.
 */
import { type Changes, isTail } from '@weekend/protocol';
import { checkTail } from '@weekend/protocol/internal/disk';

type Fields = Record<string, unknown>;

export class BatchedSaves {
  /** The length of each saved list, including the changes that `take` has not returned yet. */
  readonly #lengths = new Map<string, number>();
  #batch: Fields | undefined;

  constructor(saved: Fields) {
    for (const [field, value] of Object.entries(saved))
      if (Array.isArray(value)) this.#lengths.set(field, value.length);
  }

  /**
   * Adds the changes that one handler call saves. Does not copy these objects, so the caller must not change them.
   * Throws and adds nothing if the new items of a list would start after its end.
   */
  add(saves: readonly Changes<Fields>[]): void {
    if (saves.length === 0) return;
    const lengths = new Map<string, number | undefined>();
    for (const changes of saves)
      for (const field of Object.keys(changes)) {
        const before = lengths.has(field) ? lengths.get(field) : this.#lengths.get(field);
        lengths.set(field, lengthAfter(field, changes[field], before ?? 0));
      }
    for (const [field, length] of lengths)
      if (length === undefined) this.#lengths.delete(field);
      else this.#lengths.set(field, length);
    const batch = (this.#batch ??= {});
    for (const changes of saves)
      for (const field of Object.keys(changes)) batch[field] = joinValues(batch[field], changes[field]);
  }

  /** Returns everything that was added since the last call, or undefined if there is nothing. */
  take(): Changes<Fields> | undefined {
    const batch = this.#batch;
    this.#batch = undefined;
    return batch;
  }
}

/** Returns the length of the list after `change`, or undefined if the field is no longer a list. */
function lengthAfter(field: string, change: unknown, before: number): number | undefined {
  if (Array.isArray(change)) return change.length;
  if (!isTail(change)) return undefined;
  checkTail(field, change.from, before);
  return change.from + change.items.length;
}

/** Combines two changes of a field into one. If the earlier one is a list, the later items are added to it in place. */
function joinValues(earlier: unknown, later: unknown): unknown {
  if (!isTail(later)) return later;
  if (Array.isArray(earlier)) return replaceTail(earlier, later.from, later.items);
  // The later change starts at an earlier position of the list, so it replaces all items of the earlier change.
  if (!isTail(earlier) || later.from < earlier.from) return later;
  replaceTail(earlier.items as unknown[], later.from - earlier.from, later.items);
  return earlier;
}

function replaceTail(list: unknown[], from: number, items: readonly unknown[]): unknown[] {
  list.length = from;
  for (const item of items) list.push(item);
  return list;
}
