/** Splits a large save, so that a log store never blocks a node for long while it encodes the save. */
import type { Changes } from '@weekend/protocol';
import type { Saved } from './log-store.ts';

/** The maximum size of the list items in one save, in characters. */
const maxSize = 1024 * 1024;

/** The approximate size of a value without its texts. */
const overhead = 10;

/**
 * Returns saves that together have the same effect as `changes`: the first one contains the beginning of each list, and the later
 * ones append the other items.
 */
export function* splitSave(changes: Changes<Saved>): Generator<Changes<Saved>> {
  const first: Record<string, unknown> = { ...changes };
  const lists = Object.entries(changes).filter((entry): entry is [string, unknown[]] => Array.isArray(entry[1]));
  const ends = new Map(lists.map(([field, list]) => [field, partEnd(list, 0)]));
  for (const [field, list] of lists) first[field] = list.slice(0, ends.get(field));
  yield first;
  for (const [field, list] of lists)
    for (let from = ends.get(field) ?? 0; from < list.length;) {
      const end = partEnd(list, from);
      yield { [field]: { from, items: list.slice(from, end) } };
      from = end;
    }
}

/** Returns the index after the last item of the part that begins at `from`. A part has at least one item. */
function partEnd(list: readonly unknown[], from: number): number {
  let end = from;
  for (let size = 0; end < list.length; end++) {
    size += sizeOf(list[end]);
    if (end > from && size > maxSize) break;
  }
  return end;
}

function sizeOf(value: unknown): number {
  if (typeof value === 'string') return overhead + value.length;
  if (typeof value !== 'object' || value === null) return overhead;
  return Object.values(value).reduce((sum: number, each) => sum + sizeOf(each), overhead);
}
