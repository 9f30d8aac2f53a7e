/** Tests when a node asks its stage for a snapshot. */
import { Turn } from '@weekend/protocol';
import { expect, test } from 'vitest';
import type { Pair } from '../kv/client-data.ts';
import type { Node, Rules } from '../rules.ts';
import type { Snapshots, Stages } from '../stages.ts';
import { bootedState, type Raft, type State } from '../state.ts';
import { snapshotRules } from './snapshot-rules.ts';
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

/** Returns a node that has applied ten entries, and stores this many keys with values of this size. */
function nodeWith(keys: number, size: number): State {
  const state = { ...bootedState('n1', [], {}), lastApplied: 10 };
  const pair = { key: '', value: 'x'.repeat(size), flags: 0, createIndex: 1, modifyIndex: 1 };
  state.kv.machine.pairs = Array.from({ length: keys }, () => pair);
  return state;
}

function startsWith(state: State, changes: Partial<State>): boolean {
  startSnapshot(stages, Object.assign(state, changes), new Turn<Raft>(0, () => 0));
  return state.writing !== undefined;
}

test('a log with large entries is compacted only if it is three times as large as the store', () => {
  const million = 1024 * 1024;
  const state = nodeWith(60, million);
  const sizes = [64, 128, 180, 181];
  expect(sizes.map((size) => startsWith(state, { appliedSize: size * million }))).toEqual([false, false, false, true]);
});

const usage = { quota: 1e9, freeDisk: 1e9, size: 0, peakSize: 0 };

test.for([
  { size: 10e6, peakSize: 21e6, isDue: true },
  { size: 10e6, peakSize: 20e6, isDue: false },
  { size: 0, peakSize: 8e6, isDue: false },
  { size: 0, peakSize: 8e6, quota: 10e6, isDue: true },
  { size: 10e6, peakSize: 21e6, freeDisk: 59e6, isDue: false },
])('deletions cause a snapshot if it frees much and fits on the disk: %j', ({ isDue, ...fields }) => {
  const state = nodeWith(1, 1);
  expect(startsWith(state, { usage: { ...usage, ...fields } })).toBe(isDue);
  expect(state.usage?.peakSize).toBe(isDue ? fields.size : fields.peakSize);
});

test.for([{ quota: 1e6 }, { freeDisk: 24e6 }])('a node with %j compacts a smaller log', (fields) => {
  const starts = (appliedSize: number) => startsWith(nodeWith(1, 1), { appliedSize, usage: { ...usage, ...fields } });
  expect([starts(6e6 - 1), starts(6e6)]).toEqual([false, true]);
});

test.for([
  [10_000, 20_000],
  [15_000, 30_000],
  [5, 20_000],
] as const)('with a threshold of %i entries, %i new or deleted keys cause a snapshot', ([compactAfter, keys]) => {
  const starts = (changedKeys: number) => startsWith(nodeWith(100_000, 1), { compactAfter, changedKeys });
  expect([starts(keys - 1), starts(keys)]).toEqual([false, true]);
});

test('new and deleted keys are counted, but overwritten ones are not', () => {
  const state = nodeWith(100_000, 1);
  const { pairs } = state.kv.machine;
  const counts = [() => pairs.push(pairs[0] as Pair), () => {}, () => pairs.splice(0, 2)].map((apply) => {
    const rules = snapshotRules(1)({ apply } as unknown as Rules);
    rules.apply?.({ stages, state } as Node, { term: 1, command: { kind: 'no-op' } }, 11);
    return state.changedKeys;
  });
  expect(counts).toEqual([1, 1, 3]);
  expect([startsWith(state, { lastApplied: 400_000 }), state.changedKeys]).toEqual([true, 0]);
});

test.for([
  { keys: 200, changed: 128, entries: 1_600, isDue: false },
  { keys: 49_000, changed: 1_000, entries: 39, isDue: false },
  { keys: 49_000, changed: 1_000, entries: 40, isDue: true },
  { keys: 200_000, changed: 1_000, entries: 19, isDue: false },
  { keys: 200_000, changed: 1_000, entries: 20, isDue: true },
  { keys: 0, changed: 200_000, entries: 1, isDue: true },
])(
  '$entries entries that delete or add $changed keys beside $keys others cause a snapshot: $isDue',
  ({ keys, changed, entries, isDue }) => {
    const state = nodeWith(keys + changed, 1);
    const { machine } = state.kv;
    const [all, fewer] = [machine.pairs, machine.pairs.slice(changed)];
    const apply = (): void => {
      machine.pairs = machine.pairs === all ? fewer : all;
    };
    const rules = snapshotRules(1)({ apply } as unknown as Rules);
    for (let index = 1; index <= entries; index++)
      rules.apply?.({ stages, state } as Node, { term: 1, command: { kind: 'no-op' } }, index);
    expect(startsWith(state, { lastApplied: entries })).toBe(isDue);
  },
);

test('a snapshot keeps the addresses of added nodes, also if the stage leaves them out', () => {
  const withAddresses = { ...members, addresses: { n1: 'first:7000' } };
  const snapshot = { lastIndex: 0, lastTerm: 0, members: withAddresses, terms: [], chunks: [] };
  const state = { ...bootedState('n1', [], { snapshot }), lastApplied: 10_000 };
  startSnapshot(stages, state, new Turn<Raft>(0, () => 0));
  expect(state.writing?.request.members).toEqual(withAddresses);
});
