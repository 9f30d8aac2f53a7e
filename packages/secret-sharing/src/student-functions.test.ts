/** Tests that a wrong or missing function of the student neither loses nor reveals a secret. */
import { expect, test, vi } from 'vitest';
import { combine, split } from './field.ts';
import type { Share } from './stage.ts';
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

test.for([2, 3, 5])('with the threshold %i, one wrong bit in any byte of any share is refused', (threshold) => {
  const coefficients = secret.map((byte) => [byte, 9, 8, 7].slice(0, threshold - 1));
  const shares = split(secret, coefficients, xs);
  const check = (made: readonly Share[]) => splitSecret({ split: () => [...made] }, secret, { ...options, threshold });
  expect(check(shares).shares).toEqual(shares);
  for (const [n, share] of shares.entries())
    for (const i of secret.keys())
      expect(() => check(shares.with(n, share.with(i, Number(share[i]) ^ 1)))).toThrow('split-wrong');
});

test('the check of 255 shares, which are all needed, reads each byte only a few times', () => {
  const allXs = Array.from({ length: 255 }, (_, i) => i + 1);
  const coefficients = secret.map((byte) => allXs.slice(1).with(0, byte));
  const shares = split(secret, coefficients, allXs);
  const readByte = vi.fn().mockReturnValue(shares[100]?.[0]);
  Object.defineProperty(shares[100], 0, { get: readByte });
  splitSecret({ split: () => shares }, secret, { shares: 255, threshold: 255, random: [] });
  expect(readByte.mock.calls.length).toBeLessThan(10);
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
