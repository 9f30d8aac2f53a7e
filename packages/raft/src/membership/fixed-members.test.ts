import { expect, test } from 'vitest';
import { heartbeat, membersOf, testNode, withMembers } from '../../testing/test-node.ts';
import { fixedMemberRules } from './fixed-members.ts';

const changed = withMembers(membersOf(['n1', 'n2', 'n3'], ['n4'], 1), 5);
const error = /^Cannot run n1: .* the stage membership is missing/;

test('a node with the first members runs', () => {
  const { run } = testNode(fixedMemberRules);
  expect([run('start'), run('receive', 'n2', heartbeat())]).toEqual([[['start']], [['receive', 'n2', heartbeat()]]]);
});

test('a node whose disk has other members stops before any other rule runs', () => {
  const inner = { start: () => expect.unreachable() };
  expect(() => testNode(fixedMemberRules, changed, { inner }).run('start')).toThrow(error);
});

test('a node stops in the call that stores other members', () => {
  const { run } = testNode(
    fixedMemberRules,
    {},
    { inner: { receive: ({ state }) => void Object.assign(state, changed) } },
  );
  expect(() => run('receive', 'n2', heartbeat())).toThrow(error);
});
