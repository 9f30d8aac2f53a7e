/** Tests polynomials over GF(256): their values, and the interpolation of points. */

import type { Byte, SecretSharing } from '@weekend/secret-sharing';
import { evaluate } from '@weekend/secret-sharing/field';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { compareNumber } from '../call.ts';
import { drawBytes, drawDifferent, drawSome, pairsOfAllDistances } from '../draw.ts';

export const polynomials: MilestoneTest<SecretSharing> = (stage, { seed, seeds }) =>
  findMistake(() => {
    for (const coefficients of [[7, 3, 1], [0, 0, 5], [9, 0, 0], [0]]) evaluates(stage, coefficients, 2);
    interpolates(stage, [18], [206], 0);
    for (const xs of pairsOfAllDistances) interpolates(stage, [200, 7], xs, 0);
    for (const x of [5, 2, 1]) interpolates(stage, [3, 3], [1, 2], x);
    for (let i = 0; i < seeds; i++) comparesRandom(stage, new Random(seed + i, 'polynomials'));
  });

function comparesRandom(stage: SecretSharing, random: Random): void {
  const coefficients = drawBytes(random, random.happens(0.04) ? 40 : random.between(1, 8));
  const xs = drawDifferent(random, coefficients.length + random.below(3), { min: 0 });
  const knownX = random.pick(xs);
  // Sometimes moves the polynomial so that this point has y = 0.
  if (random.happens(0.2)) coefficients[0] = evaluate(coefficients.with(0, 0), knownX);
  // One x occurs twice, with the points in a new order.
  for (const x of [0, random.pick([1, 255]), random.below(256), knownX, 0]) {
    evaluates(stage, coefficients, x);
    interpolates(stage, coefficients, drawSome(random, xs, xs.length), x);
  }
}

export function interpolates(stage: SecretSharing, coefficients: readonly Byte[], xs: readonly Byte[], x: Byte): void {
  const points = xs.map((own) => ({ x: own, y: evaluate(coefficients, own) }));
  compareNumber(stage, ['interpolate', points, x], evaluate(coefficients, x), { coefficients });
}

function evaluates(stage: SecretSharing, coefficients: readonly Byte[], x: Byte): void {
  const cause = (result: unknown) => result === evaluate(coefficients.toReversed(), x) && 'constant-last';
  compareNumber(stage, ['evaluate', coefficients, x], evaluate(coefficients, x), { coefficients, cause });
}
