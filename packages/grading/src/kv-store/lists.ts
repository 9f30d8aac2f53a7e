/** §8, the state machine: tests lists of all keys with a prefix. The index of a list grows when one of its keys changes. */
import type { Index, KeyValue } from '@weekend/raft';
import type { MilestoneTest } from '../suite.ts';
import { anyLog } from './any-log.ts';
import { anyTree } from './any-tree.ts';
import { check } from './check.ts';
import { put, remove, removeTree } from './client-requests.ts';
import { type Follower, type FollowerScenario, runFollowerScenarios } from './follower.ts';

export const lists: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runFollowerScenarios(
    stage,
    ['onRequest', 'apply'],
    [
      goldenTrace,
      inOrder,
      changed,
      everything,
      treeIsGone,
      goneWithItsTree,
      nothingToDelete,
      { large: manyKeys },
      { large: manyDeletions },
      ...anyTree(randomOptions),
      ...anyLog({ ...randomOptions, seeds: randomOptions.seeds / 4 }, { trees: true }),
    ],
  );

/** The operations and indexes are those of Consul's own tests of its state store. */
const goldenTrace: FollowerScenario = (n1) => {
  for (const key of ['foo', 'foo/bar', 'foo/bar/zip', 'foo/bar/zip/zorp', 'foo/bar/baz']) n1.applies(put(key, key));
  finds(n1, 'foo/bar/zip', ['foo/bar/zip', 'foo/bar/zip/zorp'], 4);
  finds(n1, 'foo/bar/', ['foo/bar/baz', 'foo/bar/zip', 'foo/bar/zip/zorp'], 5);
  n1.applies(remove('foo/bar/baz'));
  finds(n1, 'foo/bar/baz', [], 6);
  finds(n1, 'foo/bar/', ['foo/bar/zip', 'foo/bar/zip/zorp'], 6);
  n1.applies(put('some/other/key', ''));
  finds(n1, 'foo/bar/baz', [], 6);
  finds(n1, 'foo/bar/', ['foo/bar/zip', 'foo/bar/zip/zorp'], 6);
};

const inOrder: FollowerScenario = (n1) => {
  const keys = ['b', 'a/b', '10', 'a', 'B', 'a0', '9', 'a/', 'a~', 'aä', 'a🙂', 'A/b'];
  for (const key of keys) n1.applies(put(key, key));
  finds(n1, '', [...keys].sort(), 12);
  finds(n1, 'a', ['a', 'a/', 'a/b', 'a0', 'a~', 'aä', 'a🙂'], 11);
};

/** There is no maximum number of keys in a list or in a deleted tree. */
const manyKeys: FollowerScenario = (n1) => {
  const keys = Array.from({ length: 1_100 }, (_, i) => `k${1_000 + i}`);
  n1.appliesAll(keys.map((key) => put(key, key)));
  finds(n1, 'k', keys, 1_100);
  n1.applies(put('other', ''));
  n1.applies(removeTree('k'));
  finds(n1, '', ['other'], 1_102);
};

/** However many keys were deleted later, the index of a list does not decrease. */
const manyDeletions: FollowerScenario = (n1) => {
  for (const key of ['a/1', 'a/2']) n1.applies(put(key, key));
  n1.applies(remove('a/2'));
  const before = n1.lists('a/').index;
  const keys = Array.from({ length: 200 }, (_, i) => `${i % 2 === 0 ? '0' : 'b'}/${i}`);
  n1.appliesAll(keys.flatMap((key) => [put(key, key), remove(key)]));
  const after = n1.lists('a/').index;
  check(after >= before, 'index-decreased', { request: 'list "a/"', before, after, write: 'delete b/199' });
};

/** A repeated write and a deletion by `cas` both change the keys under the prefix. */
const changed: FollowerScenario = (n1) => {
  for (const key of ['a/1', 'a/2', 'b']) n1.applies(put(key, key));
  n1.applies(put('a/1', 'again'));
  finds(n1, 'a/', ['a/1', 'a/2'], 4);
  n1.applies(remove('a/1', 4));
  finds(n1, 'a/', ['a/2'], 5);
};

const everything: FollowerScenario = (n1) => {
  finds(n1, '', [], 0);
  n1.applies(put('x', '1'));
  n1.applies(put('y', '2'));
  finds(n1, '', ['x', 'y'], 2);
  n1.applies(remove('y'));
  finds(n1, '', ['x'], 3);
  n1.applies(remove('x'));
  finds(n1, '', [], 4);
};

const treeIsGone: FollowerScenario = (n1) => {
  for (const key of ['a/1', 'a/2', 'b/1', 'a']) n1.applies(put(key, key));
  n1.applies(removeTree('a/'));
  finds(n1, 'a', ['a']);
  finds(n1, 'b', ['b/1'], 3);
  for (const gone of ['a/1', 'a/2']) finds(n1, gone, [], 5);
  const after = n1.lists('a').index;
  check(after === 5, 'wrong-index', { request: 'list a', found: after, expected: 5, source: 'prefix' });
  n1.applies(put('a/2', 'again'));
  finds(n1, 'a/', ['a/2'], 6);
  n1.applies(removeTree(''));
  finds(n1, '', []);
};

/** A read of a deleted key must return a higher index than before, even if the key was deleted together with others. */
const goneWithItsTree: FollowerScenario = (n1) => {
  for (const key of ['b', 'a/1', 'a/2']) n1.applies(put(key, key));
  const before = n1.gets('a/2').index;
  n1.applies(removeTree('a/'));
  const after = n1.gets('a/2').index;
  const values = { request: 'get a/2', before, after, write: 'delete-tree a/' };
  check(after > before, 'index-did-not-grow', values);
};

/** A write that changes nothing does not change any index. */
const nothingToDelete: FollowerScenario = (n1) => {
  n1.applies(put('a/1', 'x'));
  n1.applies(put('b', 'x'));
  n1.applies(remove('a/2'));
  n1.applies(removeTree('a/3'));
  finds(n1, 'a/', ['a/1'], 1);
  finds(n1, '', ['a/1', 'b'], 2);
};

function finds(n1: Follower, prefix: string, keys: readonly string[], index?: Index): void {
  const list = n1.lists(prefix);
  const found = list.pairs.map(({ key }) => key);
  const request = `list "${prefix}"`;
  const isSame = JSON.stringify(found) === JSON.stringify(keys);
  check(isSame, 'wrong-pairs', { request, found: describe(found), expected: describe(keys) });
  if (index === undefined) return;
  check(list.index === index, 'wrong-index', { request, found: list.index, expected: index, source: 'prefix' });
}

/** Returns the keys as JSON. Of a long list, returns only the first and the last key, and the number of keys. */
const describe = (keys: readonly string[]): string =>
  keys.length > 20 ? `["${keys[0]}", …, "${keys.at(-1)}"] (${keys.length})` : JSON.stringify(keys);
