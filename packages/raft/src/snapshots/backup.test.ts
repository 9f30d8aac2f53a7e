import { expect, test } from 'vitest';
import type { Pair } from '../kv/client-data.ts';
import { emptyKv, emptyMachine } from '../kv/kv-state.ts';
import type { LockSession } from '../locks/lock-messages.ts';
import { emptyLocks } from '../locks/lock-state.ts';
import { backupOf, restoreBackup } from './backup.ts';
import { machineOf } from './machine-text.ts';

const pair = (key: string): Pair => ({ key, value: `of ${key}`, flags: 1, createIndex: 2, modifyIndex: 3 });
const released = (key: string): Pair => ({ ...pair(key), lock: { session: null, lockIndex: 4 } });
const kvOf = (...keys: string[]) => ({ ...emptyKv(), machine: { ...emptyMachine(), pairs: keys.map(pair) } });

test('a backup has all keys as if each session had ended', () => {
  const lock = (key: string, session: string | null, createIndex = 2) => ({ key, session, createIndex, lockIndex: 4 });
  const sessions = ['delete', 'release'].map((behavior) => ({ key: behavior, behavior }) as LockSession);
  const locks = {
    ...emptyLocks(),
    sessions,
    locks: [
      lock('created again', 'delete', 1),
      lock('free', null),
      lock('held', 'release'),
      lock('temporary', 'delete'),
    ],
  };
  const kv = kvOf('created again', 'free', 'held', 'plain', 'temporary');
  expect(backupOf({ kv, locks, lastApplied: 9 })).toEqual({
    index: 9,
    pairs: [pair('created again'), released('free'), released('held'), pair('plain')],
  });
  expect(backupOf({ kv: kvOf('a'), lastApplied: 9 }).pairs).toEqual([pair('a')]);
});

test.each([
  [9, 9],
  [0, 1],
])('a backup with the index %d becomes a snapshot of term 1 up to %d', (index, lastIndex) => {
  const members = { version: 0, voters: ['n1', 'n2'], learners: [] };
  const snapshot = { lastIndex, lastTerm: 1, terms: [{ term: 1, lastIndex }], members, chunks: expect.any(Array) };
  expect(restoreBackup({ index, pairs: [] }, ['n2', 'n1'])).toEqual({
    currentTerm: 1,
    votedFor: null,
    log: [],
    snapshot,
  });
});

test('the snapshot names the folders of the voters', () => {
  expect(restoreBackup({ index: 1, pairs: [] }, ['n1'], { n1: 'a' }).snapshot?.members).toEqual({
    version: 0,
    voters: ['n1'],
    learners: [],
    folders: { n1: 'a' },
  });
});

test('a restored cluster has the keys and the counters of their locks, and no older index', () => {
  const restore = (...pairs: Pair[]) => machineOf(restoreBackup({ index: 9, pairs }, ['n1']).snapshot?.chunks ?? []);
  const machine = { ...emptyMachine(), changedAt: 9, graveless: 9 };
  expect(restore(pair('a'))).toEqual({ ...machine, pairs: [pair('a')] });
  const locks = { ...emptyLocks(), locks: [{ key: 'b', createIndex: 2, session: null, lockIndex: 4 }] };
  expect(restore(pair('a'), released('b'))).toEqual({ ...machine, pairs: [pair('a'), pair('b')], locks });
});
