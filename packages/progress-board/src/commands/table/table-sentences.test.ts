/** Tests what the terminal of a table says about waiting and about lines. */

import { listedLines } from '@weekend/raft/deploy-table';
import { expect, test } from 'vitest';
import type { Round } from '../../table/seat.ts';
import { describeLines, describeRole } from './table-sentences.ts';

const status = {
  role: 'follower',
  term: 1,
  commitIndex: 0,
  lastIndex: 0,
  lastTerms: [],
  lines: [],
  leader: null,
} as const;
const round: Round = {
  kind: 'round',
  id: '',
  clusterKey: '',
  names: ['Ada', 'Ben', 'Cleo'],
  me: 'n1',
  isCut: false,
  unreachable: [],
};

test.for([
  [{ isFirstStart: true }, ['n3'], /needs all 3 nodes. Waiting for Cleo.*Start again/],
  [{}, ['n3'], /Waiting for an election/],
  [{ role: 'leader', leader: 'n1' }, ['n2', 'n3'], /cannot reach Ben, Cleo.*2 of the 3.*mentor/],
  [{ leader: 'n2' }, ['n3'], /follows Ben/],
] as const)('a node with %j that cannot reach %j', ([change, unreachable, expected]) => {
  expect(describeRole({ ...status, ...change }, { ...round, unreachable })).toMatch(expected);
});

const logOf = (texts: string, commitIndex: number) => ({
  commitIndex,
  lines: [...texts].map((text, i) => ({ index: i + 1, text })).slice(-listedLines),
});

test('each line is reported once: when it is committed, or when a new leader replaces it', () => {
  expect(describeLines(logOf('a', 1), logOf('ab', 1))).toEqual([]);
  expect(describeLines(logOf('ab', 1), logOf('axx', 3))).toEqual([
    'Your node applied: x',
    'Your node applied: x',
    expect.stringMatching(/replaced.*: b$/),
  ]);
  expect(describeLines(logOf('ab', 1), logOf('abcdefghi', 9)).join()).not.toContain('replaced');
});

test.for([7, listedLines])('a laptop that has missed %i lines prints them, and then its replaced line', (count) => {
  expect(describeLines(logOf('ab', 1), logOf(`a${'x'.repeat(count)}`, 1 + count))).toEqual([
    ...Array(count).fill('Your node applied: x'),
    expect.stringMatching(/has replaced.*: b$/),
  ]);
});

test('a laptop counts the applied entries that its status no longer lists', () => {
  const describeUpTo = (commitIndex: number) =>
    describeLines(logOf('ab', 1), logOf(`abcd${'x'.repeat(listedLines)}`, commitIndex));
  expect(describeUpTo(1)).toEqual([]);
  expect(describeUpTo(3)).toEqual([expect.stringMatching(/^Older entries.*: 2$/)]);
  expect(describeUpTo(5)).toEqual([expect.stringMatching(/^Older entries.*: 3$/), 'Your node applied: x']);
});
