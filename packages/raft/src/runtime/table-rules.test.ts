import { expect, test } from 'vitest';
import { heartbeat, leader, logOf, testNode } from '../../testing/test-node.ts';
import type { State } from '../state.ts';
import { tableRules } from './table-rules.ts';

const preVote = { kind: 'PreVote', term: 2, candidateId: 'n2', lastLogIndex: 2, lastLogTerm: 2 };
const confirm = { kind: 'ConfirmLeader', term: 2, round: 7 };
const id = { session: 's', seq: 1 };

/** Returns what n1 does with a message. Its handlers throw `error`, if there is one. */
function deliver(message: object, error?: unknown) {
  const inner = {
    deliver() {
      if (error !== undefined) throw error;
    },
  };
  const { run } = testNode(tableRules, {}, { stages: { election: { onPreVote() {} } }, inner });
  return run('deliver', 'n2', message);
}

test.each<[object, Partial<State>, boolean]>([
  [{}, {}, true],
  [{ term: 1 }, {}, false],
  [{ lastLogIndex: 1 }, {}, false],
  [{ lastLogTerm: 1, lastLogIndex: 9 }, {}, false],
  [{ term: 3, lastLogTerm: 3, lastLogIndex: 1 }, {}, true],
  [{}, { role: leader() }, false],
  [{}, { lastContact: -49 }, false],
  [{}, { lastContact: -50 }, true],
])('for a file without pre-votes, a PreVote with %j at a node with %j gets %s', (fields, own, voteGranted) => {
  const { world, run } = testNode(tableRules, { log: logOf(1, 2), ...own }, { stages: { election: {} } });
  world.now = 100;
  expect(run('deliver', 'n2', { ...preVote, ...fields })).toEqual([
    ['send', 'n2', { kind: 'PreVoteReply', term: 2, voteGranted }],
  ]);
});

test.each([
  [preVote, { kind: 'PreVoteReply', term: 2, voteGranted: true }],
  [confirm, { kind: 'ConfirmLeaderReply', term: 2, round: 7 }],
])('the node replies to %j only if the handler is not written', (message, reply) => {
  const delivery = ['deliver', 'n2', message];
  expect(deliver(message)).toEqual([delivery]);
  const notWritten = Object.assign(new Error('not written'), { name: 'NotWritten' });
  expect(deliver(message, notWritten)).toEqual([delivery, ['send', 'n2', reply]]);
  expect(() => deliver(message, new Error('a bug'))).toThrow('a bug');
});

const put = (size: number) => ({ kind: 'put', key: 'a', value: 'x'.repeat(size), flags: 0 });

test('other messages, and requests that each correct file handles, reach the file', () => {
  const asks = [put(32 * 1024), { kind: 'delete', key: 'a' }, { kind: 'get', key: 'a', mode: 'default' }];
  for (const message of [heartbeat(), ...asks.map((ask) => ({ kind: 'Request', id, ask }))])
    expect(deliver(message)).toEqual([['deliver', 'n2', message]]);
});

test.each([
  ['default', 'Request', put(32 * 1024 + 1)],
  ['cas', 'Request', { kind: 'delete', key: 'a', cas: 1 }],
  ['flags', 'LockRequest', { kind: 'transaction', operations: [{ verb: 'set' }] }],
])('the node refuses a request with the feature %s', (feature, kind, ask) => {
  const answer = { kind: 'not-written', feature, isTable: true };
  expect(deliver({ kind, id, ask })).toEqual([['send', 'n2', { kind: 'NodeReply', id, answer }]]);
});
