import { expect, test } from 'vitest';
import { excerptOf } from './code-lines.ts';

const source = `const limit = 3;
const unused = 4;
const helper = (x) => x > limit;
function handle(x) {
  if (helper(x)) {
    accept();
  } else {
    refuse();
  }
}`.split('\n');

const shown = (...calls: number[][]): number[] =>
  excerptOf(
    calls.map((lines, number) => ({ number, name: 'handle', lines: { 'a.ts': lines }, printed: [] })),
    { 'a.ts': source },
  ).map(({ line }) => line);

test('the function comes before its helper and the constant that the helper uses', () => {
  expect(shown([4, 5, 3, 6])).toEqual([4, 5, 6, 1, 3]);
});

test('the lines of all calls are shown, with the `else` between two branches', () => {
  expect(shown([4, 5, 3, 6], [4, 5, 3, 8])).toEqual([4, 5, 6, 7, 8, 1, 3]);
});
