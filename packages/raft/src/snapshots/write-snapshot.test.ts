/** Tests when a node asks its stage for a snapshot. */
import { Turn } from '@weekend/protocol';
import { expect, test } from 'vitest';
import type { Snapshots, Stages } from '../stages.ts';
import { bootedState, type Raft } from '../state.ts';
import { startSnapshot } from './write-snapshot.ts';

const members = { version: 0, voters: ['n1'], learners: [] };

/** A stage that requests a snapshot after a number of entries, and that reads a limit of 0 as "never". */
const stages = {
  snapshots: {
    take: ({ lastApplied: lastIndex, compactAfter, kv: { machine } }) =>
      compactAfter === 0 || lastIndex < compactAfter ? null : { lastIndex, lastTerm: 1, members, machine },
  } as Partial<Snapshots>,
} as Stages;

/** Returns whether a node starts a snapshot after it has applied `entries` entries with a total size of `size`. */
function starts(entries: number, size: number, chunks: string[] = []): boolean {
  const state = bootedState('n1', [], { snapshot: { lastIndex: 0, lastTerm: 0, members, terms: [], chunks } });
  state.lastApplied = entries;
  state.appliedSize = size;
  startSnapshot(stages, state, new Turn<Raft>(0, () => 0));
  return state.writing !== undefined;
}

test('a log with many entries is compacted', () => {
  expect([9_999, 10_000].map((entries) => starts(entries, 0))).toEqual([false, true]);
});

test('a log with a few large entries is compacted, unless the last snapshot is larger', () => {
  const million = 1024 * 1024;
  expect([63, 64].map((size) => starts(10, size * million))).toEqual([false, true]);
  const chunks = Array.from({ length: 70 }, () => 'x'.repeat(million));
  expect([69, 70].map((size) => starts(10, size * million, chunks))).toEqual([false, true]);
});

test('a snapshot keeps the addresses of added nodes, also if the stage leaves them out', () => {
  const withAddresses = { ...members, addresses: { n1: 'first:7000' } };
  const snapshot = { lastIndex: 0, lastTerm: 0, members: withAddresses, terms: [], chunks: [] };
  const state = { ...bootedState('n1', [], { snapshot }), lastApplied: 10_000 };
  startSnapshot(stages, state, new Turn<Raft>(0, () => 0));
  expect(state.writing?.request.members).toEqual(withAddresses);
});
