import type { State } from '@weekend/raft';
import { expect, test } from 'vitest';
import { get } from './client-requests.ts';
import { type ClientRequest, noReply } from './sent-requests.ts';

const id = { session: null, seq: 1 };
const read = get('x', 'consistent');
const attempts = [{ order: 1, isLeader: true, term: 1 }];
const request: ClientRequest = { client: 'c1', id, ask: read, node: 'n1', attempts, answers: [] };

test.each([
  [2, 1, /still above `state.kv.confirmed`/],
  [1, 1, /is confirmed, but the read is still in/],
  [1, 2, /is confirmed, but its `readIndex` is above/],
  [0, 1, /^(?!.*round)/s],
])('explains a waiting read with round %i and index %i, after round 1 and index 1', (round, readIndex, expected) => {
  const leader = {
    role: { kind: 'leader' },
    currentTerm: 1,
    log: [{ term: 1, command: { kind: 'no-op' } }],
    commitIndex: 1,
    lastApplied: 1,
    kv: { confirmed: 1, reads: [{ from: 'c1', id, read, round, readIndex }] },
  } as State;
  expect(noReply(request, 500, leader).message).toMatch(expected);
});
