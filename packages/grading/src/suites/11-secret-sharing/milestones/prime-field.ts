/** Tests polynomials modulo a prime: the idea of the scheme, with numbers that can be checked by hand. */

import type { Point, SecretSharing } from '@weekend/secret-sharing';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { compareNumber } from '../call.ts';

export const primeField: MilestoneTest<SecretSharing> = (stage, { seed, seeds }) =>
  findMistake(() => {
    for (const { x } of published) evaluates(stage, example, x, 1613);
    const selections = [published.slice(0, 3), published.slice(3), published.slice(1, 5), withGaps, published];
    for (const points of [...selections, withGaps.toReversed()]) recovers(stage, example, points, 1613);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'prime field');
      comparesRandom(stage, random, random.pick(primes), random.between(1, 6));
    }
    const random = new Random(seed, 'large numbers');
    comparesRandom(stage, random, 257, 24);
    // A product of three such numbers is not exact. With a larger prime, trying all numbers for an inverse would take too long.
    comparesRandom(stage, random, 1_000_003, 4);
    const coefficients = Array.from({ length: 40 }, () => random.below(largestPrime));
    for (const x of [0, largestPrime - 2, random.below(largestPrime)]) evaluates(stage, coefficients, x, largestPrime);
  });

/** A polynomial modulo 1613 and its points, from the Wikipedia article on Shamir's scheme. */
const example = [1234, 166, 94];
const published: readonly Point[] = [1494, 329, 965, 176, 1188, 775].map((y, i) => ({ x: i + 1, y }));
/** With these points, a division of ordinary numbers has a remainder. */
const withGaps: readonly Point[] = published.filter(({ x }) => [1, 3, 6].includes(x));

/** Each prime is so small that a student's function may find an inverse by trying all numbers. */
const primes = [2, 3, 5, 7, 257, 1613, 65_521, 65_537];

/** The largest prime with 26 bits. */
const largestPrime = 67_108_859;

function comparesRandom(stage: SecretSharing, random: Random, prime: number, length: number): void {
  const coefficients = Array.from({ length }, () => random.below(prime));
  evaluates(stage, coefficients, random.below(prime), prime);
  if (prime <= coefficients.length) return;
  const drawn = new Set<number>();
  const count = Math.min(prime - 1, length + (primes.includes(prime) ? random.below(3) : 0));
  while (drawn.size < count) drawn.add(random.between(1, prime - 1));
  const points = [...drawn].map((x) => ({ x, y: evaluateExactly(coefficients, x, prime) }));
  recovers(stage, coefficients, points, prime);
}

function recovers(stage: SecretSharing, coefficients: number[], points: readonly Point[], prime: number): void {
  const cause = () => isLarge(prime, points.length) && 'inexact';
  compareNumber(stage, ['recoverModulo', points, prime], coefficients[0] as number, { coefficients, cause });
}

function evaluates(stage: SecretSharing, coefficients: readonly number[], x: number, prime: number): void {
  const valueAt = (terms: readonly number[]): number => evaluateExactly(terms, x, prime);
  const cause = (result: unknown) =>
    result === valueAt(coefficients.toReversed()) ? 'constant-last' : isLarge(prime, coefficients.length) && 'inexact';
  compareNumber(stage, ['evaluateModulo', coefficients, x, prime], valueAt(coefficients), { coefficients, cause });
}

/** Returns whether rounding can explain a wrong result. The tests with small numbers come first. */
const isLarge = (prime: number, terms: number): boolean => prime > 2 ** 15 || terms > 6;

const evaluateExactly = (coefficients: readonly number[], x: number, prime: number): number =>
  Number(coefficients.reduceRight((value, each) => (value * BigInt(x) + BigInt(each)) % BigInt(prime), 0n));
