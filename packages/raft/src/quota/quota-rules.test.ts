/** Tests which writes a leader refuses at each limit. */
import { expect, test } from 'vitest';
import { newSession, startLeader as startLockLeader, transaction } from '../../testing/lock-leader.ts';
import { leader, logOf, testNode } from '../../testing/test-node.ts';
import type { ClientOperation, Pair } from '../kv/client-messages.ts';
import { maxReplySize } from '../kv/reply-size.ts';
import type { LockOperation, NodeReply } from '../locks/lock-messages.ts';
import { emptyLocks } from '../locks/lock-state.ts';
import type { State } from '../state.ts';
import { quotaRules } from './quota-rules.ts';
import { describeUsage } from './usage.ts';

/** With a key of one character, a pair has a size of 200. */
const value = 'x'.repeat(99);
const pairOf = (key: string): Pair => ({ key, value, flags: 0, createIndex: 1, modifyIndex: 1 });
const put = (key: string, text = value): ClientOperation => ({ kind: 'put', key, value: text, flags: 0 });

/** Returns a leader that stores the keys a and b. `ask` returns the exceeded limit, or `accepted`. */
function startLeader({ bytes = 400, nodes = 1, freeDisk = 1e9, keys = ['a', 'b'], hasSnapshots = true } = {}) {
  const node = testNode(
    quotaRules({ bytes, nodes, freeDisk: () => freeDisk }),
    { role: leader() },
    { stages: hasSnapshots ? { snapshots: {} } : {}, inner: { deliver: ({ state }) => state.log.push(...logOf(2)) } },
  );
  node.state.kv.machine.pairs = keys.map(pairOf);
  node.run('start');
  function ask(ask: ClientOperation | LockOperation): string {
    const kind = /^(session|transaction)/.test(ask.kind) ? 'LockRequest' : 'Request';
    const [[name, , reply] = []] = node.run('deliver', 'c', { kind, id: { session: 'c', seq: 1 }, ask });
    if (name === 'deliver') return 'accepted';
    const { answer } = reply as NodeReply;
    return answer.kind === 'full' ? answer.limit : answer.kind;
  }
  return { ...node, ask };
}

const createSession: LockOperation = { kind: 'session-create', session: newSession };

test.for<[string, ClientOperation | LockOperation, string]>([
  ['a new key', put('c', ''), 'size'],
  ['a larger value', put('a', `${value}x`), 'size'],
  ['a value of the same size', put('a'), 'accepted'],
  ['a new session', createSession, 'size'],
  ['set', transaction({ key: 'c' }), 'size'],
  ['cas', transaction({ verb: 'cas', key: 'c' }), 'size'],
  ['lock', transaction({ verb: 'lock', key: 'c' }), 'size'],
  ['an unlock with a larger value', transaction({ verb: 'unlock', value: `${value}x` }), 'size'],
  ['a move', transaction({ verb: 'delete' }, { key: 'c', value }), 'accepted'],
])('a full store: %s', ([, ask, result]) => {
  expect(startLeader().ask(ask)).toBe(result);
});

test.for<ClientOperation | LockOperation>([
  { kind: 'get', key: 'a', mode: 'default' },
  { kind: 'delete', key: 'a' },
  { kind: 'delete-tree', prefix: '' },
  { kind: 'session-renew', session: 's' },
  { kind: 'session-destroy', session: 's' },
  transaction(),
  transaction({ verb: 'delete' }, { verb: 'get', key: 'b' }),
  transaction({ verb: 'unlock', value }),
])('a store above its quota on a full disk accepts %j', (ask) => {
  expect(startLeader({ bytes: 1, freeDisk: 0 }).ask(ask)).toBe('accepted');
});

test('a store above its quota accepts only a smaller value', () => {
  const { ask } = startLeader({ bytes: 300 });
  expect([ask(put('a')), ask(put('a', ''))]).toEqual(['size', 'accepted']);
});

test('a write counts until it is applied or the leader is deposed', () => {
  const { ask, run, state } = startLeader({ bytes: 600 });
  expect([ask(put('c')), ask(put('d'))]).toEqual(['accepted', 'size']);
  state.lastApplied = 1;
  run('applyCommitted');
  expect([ask(put('d')), ask(put('e'))]).toEqual(['accepted', 'size']);
  run('onDeposed');
  expect(ask(put('e'))).toBe('accepted');
});

test('a new leader lets the client retry while the entries of earlier leaders could fill the store', () => {
  const { ask, run, state } = startLeader({ bytes: 700 });
  state.log = logOf(1, 1);
  run('onElected');
  expect([ask(put('c')), ask(put('a'))]).toEqual(['not-leader', 'accepted']);
});

test('a follower leaves the reply to its stage', () => {
  const { ask, state } = startLeader();
  state.role = { kind: 'follower', leader: 'n2' };
  expect(ask(put('c'))).toBe('accepted');
});

test('the store takes 250,000 keys, and then only values for these keys', () => {
  const keys = Array.from({ length: 249_999 }, (_, i) => `k${1e6 + i}`);
  const { ask } = startLeader({ bytes: 1e9, keys });
  expect([ask(put('a')), ask(put('b')), ask(put('k1000000'))]).toEqual(['accepted', 'keys', 'accepted']);
});

test('each write needs disk space for a snapshot, and for the earlier writes that are not applied', () => {
  const { ask } = startLeader({ freeDisk: 32_000_000 + 6 * 400 + 200 });
  expect([ask(put('a')), ask(put('a'))]).toEqual(['accepted', 'disk']);
});

test.for([
  [false, 40, 'accepted'],
  [false, 41, 'log'],
  [true, 41, 'accepted'],
] as const)('with snapshots: %s, after %i entries: %s', ([hasSnapshots, entries, result]) => {
  const { ask, run } = startLeader({ hasSnapshots });
  for (let index = 1; index <= entries; index++) run('apply', ...logOf(2), index);
  expect(ask(put('a'))).toBe(result);
});

test('the nodes share the free space of the disk, and the status shows the space of all nodes', () => {
  const freeDisk = 5 * (32_000_000 + 6 * 400 + 200);
  const { ask, run, state } = startLeader({ nodes: 5, freeDisk });
  expect(ask(put('a'))).toBe('accepted');
  run('applyCommitted');
  expect(ask(put('a'))).toBe('disk');
  expect(describeUsage(state)).toMatchObject({ freeDiskBytes: freeDisk, requiredDiskBytes: freeDisk - 5 * 200 });
});

test('a session is refused if the list of sessions would pass 8 MB, but a key is not', () => {
  const { ask, run, state } = startLeader({ bytes: 1e9 });
  const session = { ...newSession, name: 'x'.repeat(maxReplySize - 200), createIndex: 1, expiresAt: null };
  state.locks = { ...emptyLocks(), sessions: [session] };
  run('start');
  expect([ask(put('c')), ask(createSession), ask(createSession)]).toEqual(['accepted', 'accepted', 'sessions']);
  state.locks.sessions.push(session);
  run('start');
  expect(ask(put('d'))).toBe('accepted');
});

test('sessions count until they are replaced, destroyed or expired', () => {
  const { usage } = startLeader().state;
  const { state, create, ask, passTo } = startLockLeader({ usage } as Partial<State>);
  const sizes = [
    () => create('a', { name: 'x'.repeat(50) }),
    () => create('a', { name: 'x' }),
    () => create('b', { ttl: 100 }),
    () => ask({ kind: 'session-destroy', session: 'a' }),
    () => passTo(1_000),
  ].map((step) => {
    step();
    return describeUsage(state).storeBytes;
  });
  expect(sizes).toEqual([550, 501, 601, 500, 400]);
});
