import { expect, test } from 'vitest';
import { decodeWords, narrate } from './index.ts';

const leader = (matchIndex: number, nextIndex: number) => ({
  me: 'n1',
  peers: ['n2'],
  currentTerm: 2,
  votedFor: 'n1',
  log: [{ term: 1 }, { term: 2 }],
  role: { kind: 'leader', matchIndex: { n2: matchIndex }, nextIndex: { n2: nextIndex } },
  commitIndex: 0,
  configurations: [],
});
const boot = { kind: 'boot', node: 'n1', state: leader(0, 1) };
const reply = (state: object) => ({
  kind: 'deliver',
  id: 0,
  from: 'n2',
  to: 'n1',
  message: { kind: 'AppendEntriesReply', term: 2, success: true, matchIndex: 1 },
  state,
});
const lineOf = (trace: object[], index: number) => decodeWords(narrate(trace as never, index).join(), 'en');

test('a start names the role and the log', () => {
  const follower = { ...boot, state: { ...boot.state, role: { kind: 'follower' } } };
  expect(lineOf([follower], 0)).toBe(
    'n1 starts in a cluster of 2 nodes. It is a follower in term 2 and has the log terms [1, 2]',
  );
});

test('a leader’s indexes appear only if they differ from what the reply says', () => {
  const sentence = 'In term 2, n2 replies to n1: accepted up to entry 1';
  expect(lineOf([boot, reply(leader(1, 2))], 1)).toBe(sentence);
  expect(lineOf([boot, reply(leader(2, 2))], 1)).toBe(`${sentence}. Now n1 has matchIndex[n2] = 2`);
});

test('the reply to a write differs from the reply to a read of a missing key', () => {
  const run = (kind: string) => [
    { kind: 'deliver', id: 0, from: 'c1', to: 'n1', message: { kind, id: 1, key: 'x', value: 'a' } },
    { kind: 'send', id: 0, from: 'n1', to: 'c1', message: { kind: 'Reply', id: 1, value: null } },
  ];
  expect(lineOf(run('Put'), 1)).toBe('n1 confirms the write to c1');
  expect(lineOf(run('Get'), 1)).toBe('n1 replies to c1 with the value null');
});
