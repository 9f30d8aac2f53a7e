/**
 * Tests that any `threshold` shares recover the secret. Tests `split` and `combine` separately, so that two equal
 * mistakes do not cancel each other out.
 */

import type { Byte, SecretSharing, Share } from '@weekend/secret-sharing';
import { combine, split, xOf } from '@weekend/secret-sharing/field';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { callForArray, describeCall, show } from '../call.ts';
import { check, failure } from '../check.ts';
import { drawBytes, drawCoefficients, drawDifferent, drawSome, pairsOfAllDistances } from '../draw.ts';
import type { Call } from '../texts/values.ts';

export const splitAndCombine: MilestoneTest<SecretSharing> = (stage, { seed, seeds }) =>
  findMistake(() => {
    for (const start of [0, 1, 2]) combines(stage, published.slice(start, start + 3), text);
    combines(stage, published.slice(2).reverse(), text);
    splits(stage, text, 5, 3, new Random(seed, 'text'));
    for (const xs of pairsOfAllDistances) combines(stage, split([0, 7, 200], [[77], [0], [255]], xs), [0, 7, 200]);
    for (let i = 0; i < seeds; i++) comparesRandom(stage, new Random(seed + i, 'split and combine'));
    // Another secret with the same length and the same x values as before.
    for (const byte of [5, 6]) combines(stage, split([byte], [[byte]], [1, 2]), [byte]);
    const random = new Random(seed, 'large');
    combines(stage, split([9], drawCoefficients(random, 1, 255), drawDifferent(random, 255, { min: 1 })), [9]);
    const long = drawBytes(random, 300);
    combines(stage, split(long, drawCoefficients(random, 300, 2), [10, 9]), long);
    splits(stage, [0, ...long, 0], 3, 2, random);
    // Special cases: shares with equal bytes, a secret with zeros at both ends, and the largest possible x.
    combines(stage, split([0, 0, 7, 0], [], [3, 255, 1]), [0, 0, 7, 0]);
    combines(stage, split([0], [[0]], [255, 254]), [0]);
  });

const text: readonly Byte[] = [...'test'].map((letter) => letter.charCodeAt(0));

/** The shares that Vault makes of "test" with x = 1 to 5 and the coefficients 1 2, 3 4, 5 6 and 7 8. */
const published: readonly Share[] = ['7762707b01', '7e73615a02', '7d74625503', '502907e804', '532e04e705'].map((hex) =>
  (hex.match(/../g) ?? []).map((byte) => Number.parseInt(byte, 16)),
);

function comparesRandom(stage: SecretSharing, random: Random): void {
  const threshold = random.between(2, 7);
  const shares = threshold + random.below(5);
  const secret = drawBytes(random, random.between(1, 24));
  splits(stage, secret, shares, threshold, random);
  const coefficients = drawCoefficients(random, secret.length, threshold);
  const made = split(secret, coefficients, drawDifferent(random, shares, { min: 1 }));
  combines(stage, drawSome(random, made, random.between(threshold, shares)), secret);
}

function combines(stage: SecretSharing, shares: readonly Share[], secret: readonly Byte[]): void {
  const result = callForArray(stage, 'combine', shares);
  if (isEqual(result, secret)) return;
  const results = { ...describeCall('combine', [shares]), result: show(result), expected: show(secret) };
  throw failure('wrong-result', { ...results, cause: 'combine', polynomial: '' });
}

/** Checks the result of `split`. `limits.ts` uses this too. */
export function splits(
  stage: SecretSharing,
  secret: readonly Byte[],
  count: number,
  threshold: number,
  random: Random,
): void {
  const given = [secret, count, threshold, drawBytes(random, secret.length * (threshold - 1))] as const;
  const shares = callForArray(stage, 'split', ...given);
  const call = describeCall('split', given);
  checkShape(call, shares, count, secret.length);
  checkSecret(call, shares, secret, threshold);
}

export function checkShape(call: Call, shares: readonly Share[], expectedCount: number, secretLength: number): void {
  const [count, expectedLength] = [shares.length, secretLength + 1];
  const length = shares.find((share) => share.length !== expectedLength)?.length ?? expectedLength;
  const shape = { ...call, count, length, expectedCount, expectedLength };
  check(count === expectedCount && length === expectedLength, 'wrong-shape', shape);
  const x = shares.map(xOf).find((each, i, xs) => each === 0 || xs.indexOf(each) !== i);
  if (x !== undefined) throw failure('wrong-x', { ...call, x });
}

/** Checks that each share recovers the secret together with the first `threshold - 1` shares. */
export function checkSecret(call: Call, shares: readonly Share[], secret: readonly Byte[], threshold: number): void {
  for (const share of shares.slice(threshold - 1)) {
    const chosen = [...shares.slice(0, threshold - 1), share];
    const result = combine(chosen);
    if (isEqual(result, secret)) continue;
    const used = show(chosen.map(xOf)).slice(1, -1);
    throw failure('shares-do-not-fit', { ...call, used, result: show(result), expected: show(secret), threshold });
  }
}

const isEqual = (a: readonly Byte[], b: readonly Byte[]): boolean =>
  a.length === b.length && a.every((byte, i) => byte === b[i]);
