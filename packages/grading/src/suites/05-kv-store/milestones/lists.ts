/** §8, the state machine: tests lists of all keys with a prefix. The index of a list grows when one of its keys changes. */
import type { KeyValue, Write } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { anyLog } from '../any-log.ts';
import { anyTree } from '../any-tree.ts';
import { check } from '../check.ts';
import { put, remove, removeTree } from '../client-requests.ts';
import { type FollowerScenario, runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';
import { StoreModel } from '../store-model.ts';

export const lists: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runFollowerScenarios(stage, { ...forWrites, tested: ['list', 'delete-tree', 'flags'] }, [
    listsAfter(['a', 'a/b', 'a/c', 'a/b/c'], [remove('a/c'), put('b', '')], ['a/b', 'a/', 'a/c']),
    listsAfter(['b', 'a/b', '10', 'a', 'B', 'a0', '9', 'a/', 'a~', 'aä', 'a🙂', 'A/b'], [], ['a', '']),
    deletesWithCas,
    listsAfter([], [put('x', '1'), put('y', '2'), remove('y'), remove('x')], ['']),
    listsAfter(['a/1', 'a/2', 'b/1', 'a'], [removeTree('a/'), put('a/2', 'again')], ['a', 'b', 'a/2']),
    listsAfter(['a', 'b'], [removeTree('')], ['']),
    listsAfter(['a/1', 'b'], [remove('a/2'), removeTree('a/3')], ['a/', '']),
    listsAfter(['ab', 'b'], [remove('ab'), put('a', '1'), remove('a'), put('ac', '2')], ['ab', 'a']),
    { large: manyKeys },
    { large: manyDeletions },
    ...anyTree(randomOptions),
    ...anyLog({ ...randomOptions, seeds: randomOptions.seeds / 4 }, { trees: true }),
  ]);

/** Creates the keys, then applies the writes. Lists each prefix before the first write and after every write. */
const listsAfter =
  (keys: readonly string[], writes: readonly Write[], prefixes: readonly string[]): FollowerScenario =>
  (n1) => {
    const model = new StoreModel(n1);
    model.applyAll(keys.map((key, i) => put(key, `v${i + 1}`)));
    for (const prefix of prefixes) model.compareList(prefix);
    for (const write of writes) {
      model.apply(write);
      for (const prefix of prefixes) model.compareList(prefix);
    }
  };

/** Before the step of `cas`, this delete has no condition. */
export const deletesWithCas: FollowerScenario = listsAfter(
  ['a/1', 'a/2', 'b'],
  [put('a/1', 'again'), remove('a/1', 4)],
  ['a/'],
);

/** There is no maximum number of keys in a list or in a deleted tree. */
const manyKeys = listsAfter(
  [...Array.from({ length: 1_100 }, (_, i) => `k${1_000 + i}`), 'other'],
  [removeTree('k')],
  [''],
);

/** However many keys were deleted later, the index of a list does not decrease. */
const manyDeletions: FollowerScenario = (n1) => {
  for (const key of ['a/1', 'a/2']) n1.applies(put(key, key));
  n1.applies(remove('a/2'));
  const before = n1.lists('a/').index;
  const keys = Array.from({ length: 200 }, (_, i) => `${i % 2 === 0 ? '0' : 'b'}/${i}`);
  n1.appliesAll(keys.flatMap((key) => [put(key, key), remove(key)]));
  const after = n1.lists('a/').index;
  check(after >= before, 'index-decreased', { request: 'list a/ (stale)', before, after });
};
