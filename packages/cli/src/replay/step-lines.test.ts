import { expect, test } from 'vitest';
import { changeLines } from './step-lines.ts';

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
