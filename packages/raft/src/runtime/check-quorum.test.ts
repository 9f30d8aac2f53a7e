import { expect, test } from 'vitest';
import {
  acknowledgement,
  heartbeat,
  leader,
  membersOf,
  testNode,
  voteRequest,
  withMembers,
} from '../../testing/test-node.ts';
import { checkQuorumRules } from './check-quorum.ts';

/** Returns what a leader does with its heartbeat timer at `now`, after these nodes have sent `message` at 1,000 ms. */
function lead(voters: string, senders: string, now = 2_000, message: object = acknowledgement) {
  const fields = { role: leader(), ...withMembers(membersOf(voters.split(' '))), quorumRepliedAt: { n2: -5_000 } };
  const { state, world, run } = testNode(checkQuorumRules, fields);
  expect(run('onElected')).toEqual([['onElected']]);
  expect(run('fire', 'heartbeat')).toEqual([['fire', 'heartbeat']]);
  world.now = 1_000;
  for (const from of senders.match(/\w+/g) ?? [])
    expect(run('receive', from, message)).toEqual([['receive', from, message]]);
  world.now = now;
  expect(run('fire', 'confirm')).toEqual([['fire', 'confirm']]);
  return { effects: run('fire', 'heartbeat'), state, run };
}

test.each([
  ['n1', '', 'leader'],
  ['n1 n2', '', 'leader'],
  ['n2', '', 'follower'],
  ['n1 n2 n3', 'n2', 'leader'],
  ['n1 n2 n3', 'n9', 'follower'],
  ['n1 n2 n3 n4', 'n2', 'follower'],
  ['n1 n2 n3 n4', 'n2 n4', 'leader'],
  ['n2 n3', 'n2', 'follower'],
  ['n2 n3 n4', 'n2 n3', 'leader'],
])('with the voters %s and replies of "%s", n1 is a %s', (voters, senders, role) => {
  const { state } = lead(voters, senders);
  expect(state.role.kind).toBe(role);
  expect(state.quorumRepliedAt).not.toHaveProperty('n9');
});

test.each([
  [4, 'follower'],
  [5, 'leader'],
])('if entry 5 leaves two voters and the commit index is %d, a cut-off leader is a %s', (commitIndex, role) => {
  const fields = { role: leader(), ...withMembers(membersOf(['n1', 'n2']), 5), commitIndex };
  const { state, run } = testNode(checkQuorumRules, { ...fields, quorumRepliedAt: { n2: -5_000 } });
  run('fire', 'heartbeat');
  expect(state.role.kind).toBe(role);
});

test('a reply counts for 2 s. Then the leader sends no heartbeat, and waits longer than the others', () => {
  expect(lead('n1 n2 n3', 'n2', 2_999).effects).toEqual([['fire', 'heartbeat']]);
  const { effects, state } = lead('n1 n2 n3', 'n2', 3_000);
  expect([effects, state.role]).toEqual([[['timer', 'election', 900, 1_200]], { kind: 'follower', leader: null }]);
});

test('the leader of two voters is cut off until the other one replies, or until it is elected again', () => {
  const [replied, elected] = [lead('n1 n2', ''), lead('n1 n2', '')];
  expect([replied.state.isCutOff, lead('n1', '').state.isCutOff]).toEqual([true, false]);
  replied.run('receive', 'n2', acknowledgement);
  replied.run('fire', 'heartbeat');
  elected.run('onElected');
  expect([replied.state.isCutOff, elected.state.isCutOff]).toEqual([false, false]);
});

test('a notice of a slow transfer counts as a reply, and a request does not', () => {
  expect(lead('n1 n2 n3', 'n2', 2_000, { kind: 'StillReceiving' }).state.role.kind).toBe('leader');
  expect(lead('n1 n2 n3', 'n2', 2_000, heartbeat()).state.role.kind).toBe('follower');
});

test.each([
  ['a leader', { role: leader() }, {}, false],
  ['a follower', {}, {}, true],
  ['a node with stage 08', { role: leader() }, { membership: {} }, true],
])('a vote request at %s', (_name, fields, stages, isHandled) => {
  expect(testNode(checkQuorumRules, fields, { stages }).run('receive', 'n3', voteRequest)).toHaveLength(
    Number(isHandled),
  );
});

test.each([
  ['election', -999, 'n2'],
  ['election', -1_000, null],
  ['election', null, null],
  ['heartbeat', -1_000, 'n2'],
])('after the timer %s and a heartbeat at %d ms, a follower knows the leader %s', (timer, lastContact, known) => {
  const { state, run } = testNode(checkQuorumRules, {
    role: { kind: 'follower', leader: 'n2' },
    lastContact,
    quorumRepliedAt: { n2: -5_000, n3: -5_000 },
  });
  run('fire', timer);
  expect(state.role).toEqual({ kind: 'follower', leader: known });
});

test('a follower that starts an election stays a candidate', () => {
  const { state, run } = testNode(
    checkQuorumRules,
    {},
    { inner: { fire: ({ state }) => void (state.role = { kind: 'candidate', votes: [] }) } },
  );
  run('fire', 'election');
  expect(state.role).toEqual({ kind: 'candidate', votes: [] });
});
