/**
 * Compares random writes with a model: keys that begin with other keys, deletions of whole trees, and lists with any
 * prefix. The index of a list grows when one of its keys changes, and never decreases.
 */

import type { Write } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { put, remove, removeTree } from './client-requests.ts';
import type { Follower } from './follower.ts';
import { StoreModel } from './store-model.ts';

export const anyTree = (options: RandomOptions): RandomScenario<Follower>[] =>
  randomScenarios(options, { label: 'any tree, entry', seedsPerRun: 10, events: 40 }, (n1, randoms, run) => {
    const parts = someParts(new Random(run.seed, 'any tree'));
    const model = new StoreModel(n1);
    for (const [i, random] of randoms.entries()) {
      model.apply(someWrite(random, parts, run.numbers[i] as number));
      model.compareList(someText(random, parts));
      model.compareKey(someText(random, parts));
    }
    for (const key of model.changes.keys()) model.compareList(key);
  });

/** Parts of keys. Some have a special meaning in folders, patterns or objects, and some look like others. */
const allParts = [
  'a',
  'A',
  'b',
  '/',
  '//',
  '.',
  '*',
  '%',
  '_',
  '\\',
  ' ',
  '\n',
  '0',
  '10',
  'ä',
  'a\u0308',
  '🙂',
  '__proto__',
];

/** Chooses few parts, so that many keys are equal or begin with others. */
const someParts = (random: Random): readonly string[] => ['a', random.pick(allParts), random.pick(allParts)];

const someText = (random: Random, parts: readonly string[]): string =>
  Array.from({ length: random.below(4) }, () => random.pick(parts)).join('');

function someWrite(random: Random, parts: readonly string[], event: number): Write {
  const kind = random.below(10);
  const text = someText(random, parts);
  if (kind < 6) return put(text, `v${event}`, { flags: random.below(3) });
  return kind < 8 ? remove(text) : removeTree(text);
}
