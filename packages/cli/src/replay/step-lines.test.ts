import { findStage } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { changeLines } from './step-lines.ts';

const stage = findStage('snapshots');

test('a short change has one line', () => {
  expect(changeLines(stage, [{ path: 'currentTerm', before: 4, after: 5 }], '  ')).toEqual([
    '  changed: currentTerm: 4 → 5',
  ]);
});

test('a long old value does not hide the new one', () => {
  const change = { path: 'role', before: { votes: Array(30).fill('n1') }, after: { kind: 'follower' } };
  expect(changeLines(stage, [change], '').join(' ')).toMatch(/^changed: role: .*….* → \{kind: "follower"\}$/);
});

test('the changes of a long list do not hide another field', () => {
  const removed = Array.from({ length: 20 }, (_, i) => ({ path: `log[${i}]`, before: i }));
  const text = changeLines(stage, [...removed, { path: 'commitIndex', before: 0, after: 20 }], '', 80).join(' ');
  expect(text).toMatch(/^changed: log entry 1 was removed.*commitIndex: 0 → 20;\s+… and 15 more$/);
});

test('the log of a student’s own design keeps its indexes', () => {
  const changes = [{ path: 'log[0]', after: 7 }];
  expect(changeLines(findStage('own-raft'), changes, '')).toEqual(['changed: log[0] = 7']);
  expect(changeLines(stage, changes, '')).toEqual(['changed: log entry 1 = 7']);
});
