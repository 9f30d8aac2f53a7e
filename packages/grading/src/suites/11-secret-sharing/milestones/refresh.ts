/** Tests new shares of the same secret. Old and new shares together must not reveal more than either of them alone. */

import type { Byte, SecretSharing, Share } from '@weekend/secret-sharing';
import { split, xOf } from '@weekend/secret-sharing/field';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { callForArray, describeCall } from '../call.ts';
import { check } from '../check.ts';
import { drawBytes, drawCoefficients, drawDifferent } from '../draw.ts';
import { checkSecrecy, type Scheme } from '../secrecy.ts';
import { checkSecret, checkShape } from './split-and-combine.ts';

export const refresh: MilestoneTest<SecretSharing> = (stage, { seed, seeds }) =>
  findMistake(() => {
    for (let i = 0; i < seeds; i++) keepsTheSecret(stage, new Random(seed + i, 'refresh'));
    for (const size of [{ count: 255, length: 2 }, { threshold: 40, count: 41, length: 2 }, { length: 300 }])
      keepsTheSecret(stage, new Random(seed, 'large'), size);
    checkSecrecy(refreshScheme(stage), [0, 1, 83, 255]);
  });

type Size = { count?: number; threshold?: number; length?: number };

function keepsTheSecret(stage: SecretSharing, random: Random, size: Size = {}): void {
  const { threshold = random.between(2, 6), length = random.between(1, 12), count } = size;
  const xs = drawDifferent(random, count ?? threshold + random.below(4), { min: 1 });
  const secret = drawBytes(random, length);
  const old = split(secret, drawCoefficients(random, secret.length, threshold), xs);
  const drawn = drawBytes(random, secret.length * (threshold - 1));
  const shares = refreshed(stage, old, threshold, drawn);
  checkSecret(describeCall('refresh', [old, threshold, drawn]), shares, secret, threshold);
}

/** Returns the new shares, sorted by x. */
function refreshed(stage: SecretSharing, old: readonly Share[], threshold: number, random: readonly Byte[]): Share[] {
  const shares = callForArray(stage, 'refresh', old, threshold, random);
  const call = describeCall('refresh', [old, threshold, random]);
  checkShape(call, shares, old.length, (old[0]?.length ?? 0) - 1);
  const sortedXs = (list: readonly Share[]): number[] => list.map(xOf).sort((a, b) => a - b);
  const [before, after] = [sortedXs(old).join(', '), sortedXs(shares).join(', ')];
  check(before === after, 'x-changed', { call: call.call, before, after });
  return shares.toSorted((a, b) => xOf(a) - xOf(b));
}

const refreshScheme = (stage: SecretSharing): Scheme => ({
  name: 'refresh',
  share(secret, threshold, random) {
    const xs = Array.from({ length: Math.max(3, threshold) }, (_, i) => 255 - 13 * i);
    // Uses fixed coefficients for the old shares, so that only the random bytes of `refresh` can hide the secret.
    const ofZero = split([0], [[9, 50, 91, 132].slice(0, threshold - 1)], xs);
    const old = ofZero.map(([y = 0, x = 0]) => [...secret.map((byte) => byte ^ y), x]);
    return refreshed(stage, old, threshold, random);
  },
});
