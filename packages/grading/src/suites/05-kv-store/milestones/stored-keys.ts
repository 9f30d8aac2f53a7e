/** Tests that a follower's store has the keys and values of its log, and no others. */
import type { Write } from '@weekend/raft';
import { keyOf, put } from '../client-requests.ts';
import type { FollowerScenario } from '../follower.ts';
import { StoreModel } from '../store-model.ts';

/** Some keys begin with another key, or differ from it only in case, spaces or slashes. */
export const unusualKeys: readonly string[] = [
  ...['x', 'X', ' x', 'x ', 'x/', '/x', 'x/y', 'x//y', 'xy', 'x.y', 'x*', 'x%20'],
  ...['0', '00', '__proto__', 'constructor', 'a b', 'ä/ö', '🙂', 'x'.repeat(1_024)],
];

const allBytes = Array.from({ length: 256 }, (_, byte) => String.fromCharCode(byte)).join('');

/** Includes an empty value after another one. */
export const unusualValues: readonly string[] = ['a', '', allBytes, ' \n', 'null', '0', 'undefined'];

/** Each step of the main path runs its own code with these pairs. Some keys have equal values. */
export const unusualPairs: readonly { key: string; value: string }[] = unusualKeys.map((key, i) => ({
  key,
  value: unusualValues[i % unusualValues.length] as string,
}));

export const unusualPuts: readonly Write[] = unusualPairs.map(({ key, value }) => put(key, value));

/** The longest value that the API accepts. As JSON or UTF-8, it is longer than this limit. */
export const longestValue: string = allBytes.padStart(512 * 1_024, 'x');

/**
 * Reads the key of each write after the write. Reads all keys after each no-op and delete, and at the end also the `missing` ones.
 * Flags and indexes belong to a side step, so they count only with `comparesIndexes`.
 */
export const getsAfter =
  (
    entries: readonly (Write | 'no-op')[],
    { comparesIndexes = false, missing = [] as string[] } = {},
  ): FollowerScenario =>
  (n1) => {
    const model = new StoreModel(n1, { comparesIndexes });
    const applyWrite = (write: Write): void => {
      // The reply for a missing key has an index too.
      if (comparesIndexes) model.compareKey(keyOf(write));
      model.apply(write);
      model.compareKey(keyOf(write));
    };
    for (const entry of entries) {
      if (entry === 'no-op') n1.appliesNothing();
      else applyWrite(entry);
      if (entry === 'no-op' || entry.kind === 'delete') model.compareAllKeys();
    }
    model.compareAllKeys();
    for (const key of [...model.changes.keys(), ...missing].filter((each) => !model.pairs.has(each)))
      model.compareKey(key);
  };
