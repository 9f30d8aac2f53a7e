import { expect, test } from 'vitest';
import { acknowledgement, membersOf, testNode, withMembers } from '../../testing/test-node.ts';
import { ownVoteRules } from './own-vote.ts';

const vote = (term = 2, voteGranted = true) => ({ kind: 'RequestVoteReply', term, voteGranted });
const removedNode = () => testNode(ownVoteRules, withMembers(membersOf(['n2', 'n3', 'n4', 'n5'])));

test('a removed candidate receives the votes of a term only when a majority of the voters has granted them', () => {
  const { state, run } = removedNode();
  for (const from of ['n2', 'n2', 'n9', 'n3']) expect(run('receive', from, vote())).toEqual([]);
  state.currentTerm = 3;
  for (const from of ['n4', 'n5']) expect(run('receive', from, vote(3))).toEqual([]);
  expect(run('receive', 'n2', vote(3))).toEqual(['n4', 'n5', 'n2'].map((from) => ['receive', from, vote(3)]));
});

test('a voter receives each vote at once, and a removed node all other messages', () => {
  expect(testNode(ownVoteRules, withMembers(membersOf(['n1', 'n2', 'n3']))).run('receive', 'n2', vote())).toEqual([
    ['receive', 'n2', vote()],
  ]);
  for (const message of [vote(1), vote(3), vote(2, false), { ...vote(), kind: 'PreVoteReply' }, acknowledgement])
    expect(removedNode().run('receive', 'n2', message)).toEqual([['receive', 'n2', message]]);
});
