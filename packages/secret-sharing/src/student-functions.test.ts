/** Tests that a wrong or missing function of the student neither loses nor reveals a secret. */
import { expect, test } from 'vitest';
import { combine, split } from './field.ts';
import { combineShares, type Problem, splitSecret } from './student-functions.ts';

const secret = [0, 7, 255, 1, 2, 3, 4, 5];
const options = { shares: 5, threshold: 3, random: Array.from({ length: 16 }, (_, i) => 255 - i) };
const xs = [1, 2, 3, 4, 5];

const lines = secret.map(() => [7]);
const parabolas = secret.map((byte) => [byte, 9]);

class NotWritten extends Error {
  override name = 'NotWritten';
}
const notWritten = () => {
  throw new NotWritten('not written yet');
};

test('a function that is not written yet is replaced', () => {
  const { shares, isBuiltIn } = splitSecret({ split: notWritten }, secret, options);
  expect(isBuiltIn).toBe(true);
  expect(shares).toHaveLength(5);
  expect(combineShares({ combine: notWritten }, shares.slice(2))).toEqual(secret);
});

test('correct shares are used as they are', () => {
  const shares = split(secret, parabolas, xs);
  expect(splitSecret({ split: () => shares }, secret, options)).toEqual({ shares, isBuiltIn: false });
});

test.each<[string, Problem, unknown]>([
  ['nothing', 'split-wrong', undefined],
  ['a share too few', 'split-wrong', split(secret, parabolas, [1, 2, 3, 4])],
  ['two shares with one x', 'split-wrong', split(secret, parabolas, [1, 2, 3, 4, 4])],
  ['the secret as a share', 'split-wrong', split(secret, parabolas, [0, 1, 2, 3, 4])],
  ['a share with a wrong byte', 'split-wrong', split(secret, parabolas, xs).with(4, [9, 9, 9, 9, 9, 9, 9, 9, 5])],
  ['shares of which two are enough', 'split-insecure', split(secret, lines, xs)],
  [
    'shares with the same random bytes for all bytes',
    'split-insecure',
    split(
      secret,
      secret.map(() => [7, 9]),
      xs,
    ),
  ],
])('a split that returns %s is refused', (_, problem, shares) => {
  const run = () => splitSecret({ split: () => shares as number[][] }, secret, options);
  expect(run).toThrow(expect.objectContaining({ problem }));
});

test('a combine that returns no bytes is refused', () => {
  const shares = split(secret, parabolas, xs);
  expect(combine(shares)).toEqual(secret);
  expect(() => combineShares({ combine: () => ['secret'] as unknown as number[] }, shares)).toThrow(
    expect.objectContaining({ problem: 'combine-wrong' }),
  );
});

test('a function that throws or prints a secret does not reveal any of it', () => {
  const printed: unknown[] = [];
  const { log } = console;
  console.log = (...values) => printed.push(values);
  const split = (given: readonly number[]) => {
    console.log(given);
    throw new Error(`Cannot split ${given}`);
  };
  try {
    expect(() => splitSecret({ split }, secret, options)).toThrow(/^Cannot use the student's functions: split-wrong$/);
    console.log('printing works again');
  } finally {
    console.log = log;
  }
  expect(printed).toEqual([['printing works again']]);
});
