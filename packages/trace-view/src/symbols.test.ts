import { expect, test } from 'vitest';
import { isOldLeader } from './symbols.ts';

test.for<[string, boolean]>([
  ['leader@4 follower@3', true],
  ['down@4 follower@4', true],
  ['away candidate@5', true],
  ['follower@3 candidate@4 candidate@4', true],
  ['follower@3 candidate@9', false],
  ['follower@2 candidate@9', false],
  ['leader@3 follower@3', false],
  ['away away', false],
])('beside %s, the leader of term 3 is old: %s', ([others, isOld]) => {
  const leader = { role: 'leader', term: 3 };
  const nodes = others.split(' ').map((each) => {
    const [role = '', term] = each.split('@');
    return { role, term: term ? Number(term) : undefined };
  });
  expect(isOldLeader(leader, [leader, ...nodes])).toBe(isOld);
});
