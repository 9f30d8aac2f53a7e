/** Tests that interpolation finds the polynomial from which the points come. */
import { expect, test } from 'vitest';
import { evaluate, interpolate } from './field.ts';

test.for([1, 2, 3, 17])('%i points give the value at every x, also at their own', (count) => {
  const coefficients = Array.from({ length: count }, (_, i) => (89 * i + 42) % 256);
  const points = coefficients.map((_, i) => ({ x: 255 - 13 * i, y: evaluate(coefficients, 255 - 13 * i) }));
  const bytes = Array.from({ length: 256 }, (_, x) => x);
  expect(bytes.map((x) => interpolate(points, x))).toEqual(bytes.map((x) => evaluate(coefficients, x)));
});
