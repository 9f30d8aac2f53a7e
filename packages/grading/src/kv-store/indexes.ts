/** §8, the state machine: tests that a put stores its pair, with the same indexes as in Consul. */
import type { Index, KeyValue, Pair } from '@weekend/raft';
import type { MilestoneTest } from '../suite.ts';
import { anyLog } from './any-log.ts';
import { check } from './check.ts';
import { put, remove } from './client-requests.ts';
import { type Follower, type FollowerScenario, runFollowerScenarios } from './follower.ts';

export const indexes: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runFollowerScenarios(
    stage,
    ['onRequest', 'apply'],
    [
      isFound,
      otherFlagsOnly,
      nothingThere,
      oneKeyOnly,
      leadersOwnEntry,
      anyTextIsAKey,
      anyBytesAreAValue,
      { large: oneByOne },
      ...anyLog(randomOptions),
    ],
  );

/**
 * The expected indexes are those of Consul's own tests: a new key has `createIndex` 1 and `modifyIndex` 1, and an
 * update increases only `modifyIndex`.
 */
const isFound: FollowerScenario = (n1) => {
  n1.applies(put('foo', 'a', { flags: 42 }));
  holds(n1, { key: 'foo', value: 'a', flags: 42, createIndex: 1, modifyIndex: 1 });
  const flags = Number.MAX_SAFE_INTEGER;
  n1.applies(put('large', 'a', { flags }));
  holds(n1, { key: 'large', value: 'a', flags, createIndex: 2, modifyIndex: 2 });
};

/** Only the flags of the pair have changed, not its value. */
const otherFlagsOnly: FollowerScenario = (n1) => {
  n1.applies(put('foo', 'a', { flags: 1 }));
  n1.applies(put('foo', 'a', { flags: 2 }));
  holds(n1, { key: 'foo', value: 'a', flags: 2, createIndex: 1, modifyIndex: 2 });
};

/** A client that watches a key must see its index grow when the key is created and when it is deleted. */
const nothingThere: FollowerScenario = (n1) => {
  n1.applies(put('other', 'a'));
  const before = lacks(n1, 'foo');
  n1.applies(put('foo', 'a'));
  const found = n1.gets('foo').index;
  grows(before, found, 'put foo=a');
  n1.applies(remove('foo'));
  grows(found, lacks(n1, 'foo'), 'delete foo');
};

const oneKeyOnly: FollowerScenario = (n1) => {
  n1.applies(put('b', '1'));
  n1.applies(put('a', '2'));
  n1.applies(put('c', '3'));
  n1.applies(put('b/b', '4'));
  n1.applies(remove('c'));
  holds(n1, { key: 'b', value: '1', flags: 0, createIndex: 1, modifyIndex: 1 });
  holds(n1, { key: 'a', value: '2', flags: 0, createIndex: 2, modifyIndex: 2 });
  holds(n1, { key: 'b/b', value: '4', flags: 0, createIndex: 4, modifyIndex: 4 });
  lacks(n1, 'c');
  lacks(n1, 'b/');
};

/** The entry of a new leader has no command, but it has an index. */
const leadersOwnEntry: FollowerScenario = (n1) => {
  n1.appliesNothing();
  n1.applies(put('foo', 'a'));
  n1.appliesNothing();
  holds(n1, { key: 'foo', value: 'a', flags: 0, createIndex: 2, modifyIndex: 2 });
  lacks(n1, 'undefined');
};

const texts = ['', ' x', 'x ', '0', '__proto__', 'constructor', 'a b', 'ä/ö', '🙂', 'x'.repeat(1_024)];

const anyTextIsAKey: FollowerScenario = (n1) => {
  for (const text of texts) lacks(n1, text);
  for (const text of texts) n1.applies(put(text, `${text}!`));
  texts.forEach((key, i) => {
    holds(n1, { key, value: `${key}!`, flags: 0, createIndex: i + 1, modifyIndex: i + 1 });
  });
};

/** Every byte, an empty value after another one, and the longest value that the API accepts. */
const anyBytesAreAValue: FollowerScenario = (n1) => {
  const allBytes = Array.from({ length: 256 }, (_, byte) => String.fromCharCode(byte)).join('');
  const values = ['a', '', allBytes, ' \n', 'null', '0', 'undefined', 'x'.repeat(512 * 1_024), ''];
  values.forEach((value, i) => {
    n1.applies(put('foo', value));
    holds(n1, { key: 'foo', value, flags: 0, createIndex: 1, modifyIndex: i + 1 });
  });
};

/** Writes 50 different keys that are not in alphabetical order. */
const oneByOne: FollowerScenario = (n1) => {
  const keys = Array.from({ length: 50 }, (_, i) => `k${(i * 7) % 50}`);
  for (const key of keys) n1.applies(put(key, key));
  keys.forEach((key, i) => {
    holds(n1, { key, value: key, flags: 0, createIndex: i + 1, modifyIndex: i + 1 });
  });
};

function holds(n1: Follower, expected: Pair): void {
  const found = n1.gets(expected.key);
  const [pair] = found.pairs;
  const request = `get ${describe(expected.key)}`;
  const isRight = found.pairs.length === 1 && pair !== undefined && isSame(pair, expected);
  const texts = { found: describe(found.pairs), expected: describe([expected]) };
  check(isRight, 'wrong-pairs', { request, ...texts });
  const { modifyIndex: index } = expected;
  check(found.index === index, 'wrong-index', { request, found: found.index, expected: index, source: 'pair' });
}

function lacks(n1: Follower, key: string): Index {
  const { pairs, index } = n1.gets(key);
  const request = `get ${JSON.stringify(key)}`;
  check(pairs.length === 0, 'wrong-pairs', { request, found: JSON.stringify(pairs), expected: null });
  const most = n1.node.state.lastApplied;
  const isInRange = Number.isInteger(index) && index >= 0 && index <= most;
  check(isInRange, 'index-out-of-range', { request, found: index, most });
  return index;
}

const grows = (before: Index, after: Index, write: string): void =>
  check(after > before, 'index-did-not-grow', { request: 'get foo', before, after, write });

/** Returns JSON in which long texts are shortened. */
const describe = (data: string | readonly Pair[]): string =>
  JSON.stringify(data, (_name, value) =>
    typeof value === 'string' && value.length > 300 ? `${value.slice(0, 20)}… (${value.length} characters)` : value,
  );

const isSame = (a: Pair, b: Pair): boolean =>
  a.key === b.key &&
  a.value === b.value &&
  a.flags === b.flags &&
  a.createIndex === b.createIndex &&
  a.modifyIndex === b.modifyIndex;
