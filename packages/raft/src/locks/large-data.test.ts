/** Tests that transactions and sessions work with much data, and that their cost follows their work. */
import { expect, test } from 'vitest';
import type { Write } from '../kv/client-messages.ts';
import { sizeOf } from '../runtime/message-size.ts';
import { isValidMessage } from '../runtime/valid-message.ts';
import { encodeMachine, machineOf } from '../snapshots/machine-text.ts';
import { bootedState } from '../state.ts';
import type { KeyVerb, LockOperation } from './lock-messages.ts';
import { emptyLocks, restoreLocks, withLocks } from './lock-state.ts';
import { applyLockCommand } from './locks.ts';

const blank = { key: 'k/', value: '', flags: 0, index: 0, session: '' };
const transaction = (...verbs: KeyVerb[]): LockOperation => ({
  kind: 'transaction',
  operations: verbs.map((verb) => ({ ...blank, verb })),
});
const create = (key: string, name = ''): LockOperation => ({
  kind: 'session-create',
  session: { key, name, node: 'n1', ttl: 16_100.5, lockDelay: 0.015, behavior: 'release' },
});

function nodeWith(keys: number, value = 'v') {
  const state = { ...bootedState('n1', [], {}), locks: emptyLocks() };
  for (let i = 0; i < keys; i++)
    state.kv.machine.pairs.push({ key: `k/${1e6 + i}`, value, flags: 0, createIndex: 1, modifyIndex: 1 });
  const writes: Write[] = [];
  let index = 1;
  const run = (ask: LockOperation, session = `c${index}`) =>
    applyLockCommand(state, { at: 0, id: { session, seq: 1 }, ask }, ++index, (write) => writes.push(write));
  return { state, writes, run };
}

test('a tree of 130,000 keys is too large to read, and one write deletes it', () => {
  const { run, writes } = nodeWith(130_000);
  expect(run(transaction(...Array(128).fill('get-tree')))).toMatchObject({
    errors: [{ operation: 0, reason: 'invalid' }],
  });
  expect(run(transaction('set', 'delete-tree', 'get-tree', 'delete-tree'))).toMatchObject({
    results: [{ key: 'k/' }],
    errors: [],
  });
  expect(writes).toEqual([{ kind: 'delete-tree', prefix: 'k/' }]);
});

test('a large result is not stored, and its transaction is still applied only once', () => {
  const { run, writes } = nodeWith(2, 'x'.repeat(500_000));
  expect(run(transaction('get-tree', 'set'), 'c').kind).toBe('transaction');
  expect(run(transaction('get-tree', 'set'), 'c').kind).toBe('expired');
  expect(writes).toHaveLength(1);
});

test.each([50, 500])('a snapshot with %i sessions has small chunks and restores all of them', (count) => {
  const { state, run } = nodeWith(count);
  for (let i = 0; i < count; i++) run(create(`s${i}`));
  const chunks = encodeMachine(withLocks(state, state.kv.machine), 1_000);
  expect(Math.max(...chunks.map((chunk) => chunk.length))).toBeLessThan(2_000);
  const restored = { kv: { machine: machineOf(chunks) } };
  restoreLocks(restored);
  expect(restored).toEqual({ kv: { machine: state.kv.machine }, locks: state.locks });
});

test('a renewal does not look at the other sessions', () => {
  const { state, run } = nodeWith(0);
  for (const key of ['a', 'b']) run(create(key));
  Object.defineProperty(state.locks.sessions[0], 'expiresAt', { get: () => expect.unreachable() });
  expect(run({ kind: 'session-renew', session: 'b' })).toMatchObject({ sessions: [{ key: 'b' }] });
});

const long = 'x'.repeat(100_000);

test.each<LockOperation>([
  create('s', long),
  { kind: 'transaction', operations: [{ ...blank, verb: 'lock', session: long }] },
])('followers accept a stored $kind, and all its texts count for the size of a message', (ask) => {
  const entry = { term: 1, command: { kind: 'no-op', lock: { at: 0.5, id: { session: null, seq: 0 }, ask } } } as const;
  const header = { term: 1, leaderId: 'n1', prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  expect(isValidMessage({ kind: 'AppendEntries', ...header, entries: [entry] })).toBe(true);
  expect(sizeOf(entry)).toBeGreaterThan(long.length);
});
