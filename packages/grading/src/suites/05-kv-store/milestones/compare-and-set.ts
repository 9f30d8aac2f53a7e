/** §8, the state machine: tests writes with a condition. The condition is checked when the write is applied. */
import type { Index, KeyValue, Write } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { failure } from '../check.ts';
import { cas, formatRequest, put, remove } from '../client-requests.ts';
import { type Follower, type FollowerScenario, runFollowerScenarios } from '../follower.ts';
import { forWrites } from '../node.ts';
import { StoreModel, wrongField } from '../store-model.ts';

export const compareAndSet: MilestoneTest<KeyValue> = (stage) =>
  runFollowerScenarios(stage, { ...forWrites, tested: ['cas', 'list', 'flags'] }, [
    onlyIfAbsent,
    emptyIsThere,
    onlyIfUnchanged,
    allOfTheIndex,
    refusedLeavesNothing,
    deletes,
    writesAgain,
  ]);

const onlyIfAbsent: FollowerScenario = (n1) => {
  is(n1, cas('foo', 'a', 0), 'a', 1);
  is(n1, cas('foo', 'b', 0), 'a', 1);
};

/** A key with an empty value exists. */
const emptyIsThere: FollowerScenario = (n1) => {
  n1.applies(put('foo', ''));
  is(n1, cas('foo', 'b', 0), '', 1);
  is(n1, cas('foo', 'b', 1), 'b', 3);
  is(n1, put('foo', ''), '', 4);
  is(n1, remove('foo', 4), undefined);
};

/** Only the `modifyIndex` of the key is valid, not an older or newer index, and not the `createIndex`. */
const onlyIfUnchanged: FollowerScenario = (n1) => {
  n1.applies(put('foo', 'a'));
  n1.applies(put('bar', 'a'));
  is(n1, cas('foo', 'b', 1), 'b', 3);
  is(n1, cas('foo', 'c', 1), 'b', 3);
  is(n1, cas('foo', 'c', 2), 'b', 3);
  is(n1, cas('foo', 'c', 4), 'b', 3);
  is(n1, cas('foo', 'c', 6), 'b', 3);
  is(n1, cas('foo', 'd', 3), 'd', 8);
  const found = n1.gets('foo').pairs[0]?.createIndex;
  if (found !== 1) throw wrongField({ ...aboutFoo, entry: 1 }, 'createIndex', found, 1);
};

/** Indexes must be compared completely, not only in their last digits or bits. */
const allOfTheIndex: FollowerScenario = (n1) => {
  n1.applies(put('foo', 'a'));
  for (const apart of [10, 100, 256, 1_000, 2 ** 16, 2 ** 32]) is(n1, cas('foo', 'b', 1 + apart), 'a', 1);
};

const refusedLeavesNothing: FollowerScenario = (n1) => {
  const model = new StoreModel(n1);
  model.apply(put('foo', 'a', { flags: 3 }));
  for (const write of [put('foo', 'b', { flags: 4, cas: 9 }), cas('bar', 'b', 1), remove('foo', 2), remove('bar', 1)]) {
    model.apply(write);
    model.compareList('');
  }
  model.compareKey('bar');
};

const deletes: FollowerScenario = (n1) => {
  n1.applies(put('foo', 'a'));
  n1.applies(put('foo', 'b'));
  is(n1, remove('foo', 1), 'b', 2);
  is(n1, remove('foo', 0), 'b', 2);
  is(n1, remove('foo', 3), 'b', 2);
  is(n1, remove('foo', 2), undefined);
};

/** After a key was deleted, its old index is no longer valid. */
const writesAgain: FollowerScenario = (n1) => {
  n1.applies(put('foo', 'a'));
  n1.applies(remove('foo'));
  is(n1, cas('foo', 'b', 1), undefined);
  is(n1, cas('foo', 'b', 2), undefined);
  is(n1, cas('foo', 'c', 0), 'c', 5);
};

const aboutFoo = { request: 'get foo (stale)', key: 'foo', ignored: null, isStored: false, hasSessions: false };

/** Applies a write, and checks the key foo. Without a `value`, the key must not exist. */
function is(n1: Follower, write: Write, value: string | undefined, modifyIndex?: Index): void {
  const before = n1.gets('foo').pairs[0];
  const index = n1.applies(write);
  const [pair] = n1.gets('foo').pairs;
  if (pair?.value === value && pair?.modifyIndex === modifyIndex) return;
  const isChanged = pair?.value !== before?.value || pair?.modifyIndex !== before?.modifyIndex;
  const about = { ...aboutFoo, entry: modifyIndex ?? index };
  if ('cas' in write && isChanged !== (write.cas === (before?.modifyIndex ?? 0)))
    throw failure('cas-misjudged', {
      ...about,
      write: formatRequest(write),
      before: before?.modifyIndex ?? null,
      isChanged,
    });
  if (!pair) throw failure('key-missing', about);
  if (value === undefined) throw failure('key-unexpected', { ...about, exists: false });
  if (pair.value !== value) throw wrongField(about, 'value', pair.value, value);
  throw wrongField(about, 'modifyIndex', pair.modifyIndex, modifyIndex);
}
