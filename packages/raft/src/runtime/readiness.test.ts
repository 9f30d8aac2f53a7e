import { expect, test } from 'vitest';
import {
  acknowledgement,
  heartbeat,
  leader,
  logOf,
  membersOf,
  testNode,
  withMembers,
} from '../../testing/test-node.ts';
import type { Node } from '../rules.ts';
import type { State } from '../state.ts';
import { readinessRules, whyNotReady } from './readiness.ts';

const id = { session: null, seq: 1 };
const read = (mode: string) => ({ kind: 'Request', id, ask: { kind: 'get', key: 'a', mode } });
const role: State['role'] = { kind: 'follower', leader: 'n2' };

test('a node redirects stale reads until it has caught up, and passes all other messages on', () => {
  const { run, state } = testNode(readinessRules, { role });
  expect(run('receive', 'c', read('stale'))).toEqual([
    ['send', 'c', { kind: 'Reply', id, answer: { kind: 'not-leader', leader: 'n2' } }],
  ]);
  for (const message of [read('default'), { kind: 'Request', id, ask: { kind: 'delete', key: 'a' } }, acknowledgement])
    expect(run('receive', 'c', message)).toEqual([['receive', 'c', message]]);
  state.hasCaughtUp = true;
  expect(run('receive', 'c', read('stale'))).toEqual([['receive', 'c', read('stale')]]);
});

/** Returns a node that applies its log up to `lastApplied` in the next event. */
function applying(terms: number[], lastApplied: number, fields: Partial<State> = {}) {
  const apply = ({ state }: Node): void => void Object.assign(state, { lastApplied });
  return testNode(
    readinessRules,
    { log: logOf(...terms), ...fields },
    { inner: { receive: apply, applyCommitted: apply } },
  );
}

test.each([
  ['an entry of the current term', [1, 2, 2], 2, { leaderCommit: 2, prevLogIndex: 3 }, true],
  ['less than the leader has committed', [1, 2, 2], 2, { leaderCommit: 3, prevLogIndex: 3 }, false],
  ['only its snapshot, like a leader that has just started', [1, 1, 2], 1, { leaderCommit: 1 }, false],
  ['the whole log of the leader', [1], 1, { leaderCommit: 1, prevLogIndex: 1 }, true],
  ['nothing, in a new cluster', [], 0, {}, true],
  ['nothing, while the leader has entries', [], 0, { prevLogIndex: 1 }, false],
  ['what an outdated leader has committed', [1, 2], 2, { term: 1, leaderCommit: 1 }, false],
])('a follower that has applied %s', (_what, terms, lastApplied, fields, hasCaughtUp) => {
  const { run, state } = applying(terms, lastApplied);
  run('receive', 'n2', heartbeat(fields));
  run('applyCommitted');
  expect(state.hasCaughtUp ?? false).toBe(hasCaughtUp);
});

test('with stage 08, an empty node is not ready after the first heartbeat of a restarted leader', () => {
  const { run, state } = testNode(readinessRules, {}, { stages: { membership: {} } });
  run('receive', 'n2', heartbeat());
  expect(state.hasCaughtUp).toBeUndefined();
});

test.each([
  [[1, 2, 2], 2, true],
  [[1, 2], 1, false],
  [[], 0, true],
])('a leader with the terms %j that has applied %d entries', (terms, lastApplied, hasCaughtUp) => {
  const { run, state } = applying(terms, lastApplied, { role: leader() });
  expect([run('applyCommitted'), state.hasCaughtUp ?? false]).toEqual([[['applyCommitted']], hasCaughtUp]);
});

test.each<[Partial<State>, RegExp]>([
  [{}, /^undefined$/],
  [withMembers(membersOf(['n2'], ['n1'])), /^undefined$/],
  [withMembers(membersOf(['n2'])), /not a member/],
  [{ removedInVersion: 1, role: { kind: 'follower', leader: null } }, /not a member/],
  [{ removedInVersion: 1, ...withMembers(membersOf(['n2'], ['n1'])) }, /not a member/],
  [{ role: { kind: 'candidate', votes: [] } }, /no leader/],
  [{ role: leader() }, /^undefined$/],
  [{ role: leader(), isCutOff: true }, /no majority/],
  [{ isCutOff: true }, /^undefined$/],
  [{ hasCaughtUp: false }, /not caught up/],
])('the readiness of a node with %j', (fields, reason) => {
  expect(String(whyNotReady(testNode(readinessRules, { role, hasCaughtUp: true, ...fields }).state))).toMatch(reason);
});
