/** Compares the data that `open` returned after a restart with the data that was saved before. */
import type { Saved } from '@weekend/log-store';
import { findDifference } from '@weekend/protocol';
import { isName } from '../01-concurrency/lists.ts';
import { failure } from './check.ts';
import { shown } from './shown.ts';
import type { DataTopic, Difference } from './texts/mistakes.en.ts';

/** After a crash, at least the first `least` and at most the first `most` saves exist. */
export interface ExpectedSaves {
  least: number;
  most: number;
  /** Whether the last of the `least` saves resolved with nothing left to sync. Then its moment is not to blame for a loss. */
  wasSynced: boolean;
}

export const isSameData = (a: unknown, b: unknown): boolean => findDifference(a, b, 'saved') === undefined;

/** `topic`: what the scenario tests. It selects the explanation. `overwritten`: a key that can explain a difference. */
export function checkSameData(
  restored: Saved,
  expected: Saved,
  topic: DataTopic | 'opened',
  overwritten?: string,
): void {
  if (isSameData(ownFields(expected), ownFields(restored))) return;
  const values = firstDifference(restored, expected);
  throw topic === 'opened'
    ? failure('opened-data-changed', values)
    : failure('restored-data-differs', { ...values, topic, ...(overwritten !== undefined && { overwritten }) });
}

/** Returns the data without a prototype, so that a missing field is also missing if its name is `constructor`, for example. */
const ownFields = (saved: unknown): Saved => Object.assign(Object.create(null), saved);

/** Returns how many saves were restored. `states[n]` is the data after the first n saves. */
export function countRestoredSaves(
  restored: Saved,
  states: readonly Saved[],
  { least, most, wasSynced }: ExpectedSaves,
): number {
  const count = states.findLastIndex((state, saves) => saves <= most && isSameData(state, restored));
  if (count >= least) return count;
  if (count >= 0 || (least === most && least > 0))
    throw failure('resolved-save-lost', { ...firstDifference(restored, states[least]), save: least, wasSynced });
  const possible = states.slice(least, most + 1).map((state, index) => ({ save: least + index, data: shown(state) }));
  throw failure('incomplete-saves', { restored: shown(restored), possible });
}

/** A report shows a value of up to this many characters as a whole. */
const maxWholeValue = 40;

/** Returns the first field that differs. In a long value, returns the first part that differs. */
function firstDifference(found: unknown, expected: unknown, path = 'saved'): Difference {
  const values = { path, found: shownIfThere(found), expected: shownIfThere(expected) };
  const isLong = path === 'saved' || [found, expected].some((each) => shown(each).length > maxWholeValue);
  const areObjects = [found, expected].every((each) => typeof each === 'object' && each !== null);
  if (!isLong || !areObjects || Array.isArray(found) !== Array.isArray(expected)) return values;
  const [a, b] = [ownFields(found), ownFields(expected)];
  const key = Object.keys({ ...b, ...a }).find((each) => !isSameData(a[each], b[each]));
  if (key === undefined) return values;
  const step = isName(key) ? `.${key}` : `[${Array.isArray(found) ? key : shown(key)}]`;
  return firstDifference(a[key], b[key], path + step);
}

const shownIfThere = (value: unknown): string | null => (value === undefined ? null : shown(value));
