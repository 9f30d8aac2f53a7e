/** Tests the estimate of the memory per log entry. */
import { expect, test } from 'vitest';
import { lineThrough } from './memory.ts';

test('finds the line through points that lie on a line', () => {
  const { base, slope } = lineThrough([
    [0, 100],
    [1000, 101],
    [2000, 102],
  ]);
  expect(base).toBeCloseTo(100);
  expect(slope).toBeCloseTo(0.001);
});

test('the slope is 0 if the log never grew', () => {
  expect(
    lineThrough([
      [5, 90],
      [5, 110],
    ]),
  ).toEqual({ base: 100, slope: 0 });
});
