/** Compares the data that `open` returned after a restart with the data that was saved before. */

import type { Saved } from '@weekend/log-store';
import { findDifference } from '@weekend/protocol';
import type { CheckFailed } from '../check.ts';
import { failure } from './check.ts';
import { shown } from './shown.ts';
import type { DataTopic } from './texts/mistakes.en.ts';

/** After a crash, at least the first `least` and at most the first `most` saves exist. */
export interface ExpectedSaves {
  least: number;
  most: number;
}

/** `topic`: what the scenario tests. It selects the explanation. */
export function checkSameData(restored: Saved, expected: Saved, topic: DataTopic = 'saves'): void {
  const path = findDifference(ownFields(expected), ownFields(restored), 'saved');
  if (path === undefined) return;
  const values = { path, found: shown(at(restored, path)), expected: shown(at(expected, path)) };
  // A path is ambiguous if the name of a field is empty or contains a dot.
  const whole = { path: 'saved', found: shown(restored), expected: shown(expected) };
  throw failure('value-differs', {
    ...(values.found === values.expected || path === 'saved.' ? whole : values),
    topic,
  });
}

/** Returns the data without a prototype, so that a missing field is also missing if its name is `constructor`, for example. */
const ownFields = (saved: Saved): Saved => Object.assign(Object.create(null), saved);

/** Returns how many saves were restored. `states[n]` is the data after the first n saves. */
export function countRestoredSaves(restored: Saved, states: readonly Saved[], { least, most }: ExpectedSaves): number {
  for (let count = most; count >= least; count -= 1)
    if (findDifference(states[count], restored, 'saved') === undefined) return count;
  throw wrongSaves(restored, states, { least, most });
}

function wrongSaves(restored: Saved, states: readonly Saved[], { least, most }: ExpectedSaves): CheckFailed {
  const restoredSaves = states.findLastIndex(
    (state, count) => count < least && findDifference(state, restored, 'saved') === undefined,
  );
  if (restoredSaves >= 0)
    return failure('successful-save-lost', { restored: shown(restored), first: restoredSaves + 1, last: least });
  const possible = states
    .slice(least, most + 1)
    .map((state, index) => ({ save: least + index, data: shown(state) }))
    .reverse();
  return failure('incomplete-saves', { restored: shown(restored), possible: possible.slice(0, 3) });
}

/** Returns the value at a path such as `saved.log[3].term`. */
function at(value: unknown, path: string): unknown {
  const steps = path.match(/[^.[\]]+/g)?.slice(1) ?? [];
  return steps.reduce<unknown>((inner, step) => Object.getOwnPropertyDescriptor(inner ?? {}, step)?.value, value);
}
