import { expect, test } from 'vitest';
import { changeLines, outcomeLines } from './step-lines.ts';

test('a short change has one line', () => {
  expect(changeLines([{ path: 'currentTerm', before: 4, after: 5 }], 1, '  ')).toEqual(['  currentTerm: 4 → 5']);
});

test('a long old value does not hide the new one', () => {
  const change = { path: 'role', before: { votes: Array(30).fill('n1') }, after: { kind: 'follower' } };
  expect(changeLines([change], 1, '  ')).toEqual([
    expect.stringMatching(/^ {2}role: .*…$/),
    '    → {kind: "follower"}',
  ]);
});

test('the state leaves out an object that the call has shown, unless it has changed since', () => {
  const step = { node: 'n1', state: { votes: ['n1'] }, changes: [], effects: [] } as never;
  expect(outcomeLines(step, ['votes'], ['state.votes = ["n1"]'])).toEqual([]);
  expect(outcomeLines(step, ['votes'], ['state.votes = []'])).toEqual(['  n1 also has: votes = ["n1"]']);
});
