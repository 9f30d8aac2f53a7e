/** Tests when a leader appends the first lock entry, and the entry that ends a lock delay. */
import { Turn } from '@weekend/protocol';
import { expect, test, vi } from 'vitest';
import { bootedState, type Raft, type State } from '../state.ts';
import { expireSessions, onLockRequest, onLockSupport } from './lock-requests.ts';
import { emptyLocks } from './lock-state.ts';

const at = (now: number) => new Turn<Raft>(now, () => 0);
const leader = (): State => ({
  ...bootedState('n1', ['n2', 'n3'], {}),
  role: { kind: 'leader', nextIndex: {}, matchIndex: {} },
});

test.each([
  ['is down', 0, 1],
  ['replies, but does not support sessions', null, 0],
])('the first lock entry, if one of three nodes %s', (_, since, entries) => {
  const state = { ...leader(), unanswered: { n3: { since, lastSentAt: 0 } } };
  const propose = vi.fn(() => 1);
  onLockSupport(state, 'n2', { kind: 'LockSupport', asks: false }, at(1_000));
  const ask = { kind: 'session-destroy', session: 's' } as const;
  onLockRequest(state, 'c', { kind: 'LockRequest', id: { session: 'c', seq: 1 }, ask }, at(1_000), propose);
  expect(propose).toHaveBeenCalledTimes(entries);
});

test('the end of a lock delay is written to the log once, so that the next leader knows it', () => {
  const state = { ...leader(), locks: { ...emptyLocks(), delays: [{ key: 'k', until: 500 }] } };
  const propose = vi.fn(() => 1);
  for (const now of [0, 499, 500, 550]) expireSessions(state, at(now), propose);
  expect(propose.mock.calls).toMatchObject([
    [{ lock: { at: 500, id: { session: null }, ask: { kind: 'session-expire' } } }],
  ]);
});
