/**
 * Tests that every secret is equally likely if one share is missing. For this, splits secrets with every value of a
 * random byte and checks the resulting shares.
 */

import type { SecretSharing } from '@weekend/secret-sharing';
import { xOf } from '@weekend/secret-sharing/field';
import { findMistake } from '../find-mistake.ts';
import type { MilestoneTest } from '../suite.ts';
import { callForShares, formatCall } from './call.ts';
import {
  checkEachCoefficient,
  checkFourShares,
  checkOneShare,
  checkRepeatable,
  checkSameX,
  checkTwoShares,
  findRandomBytes,
  type Scheme,
} from './secrecy.ts';
import { checkShape } from './split-and-combine.ts';

export const perfectSecrecy: MilestoneTest<SecretSharing> = (stage) =>
  findMistake(() => {
    const scheme = splitScheme(stage);
    checkRepeatable(scheme);
    checkSameX(scheme);
    findRandomBytes(scheme, 8, 2);
    findRandomBytes(scheme, 8, 5);
    findRandomBytes(scheme, 2, 20);
    checkEachCoefficient(scheme);
    // Uses a long secret to check that the random bytes do not repeat.
    findRandomBytes(scheme, 1000, 2, [0, 1, 31, 32, 63, 64, 127, 128, 255, 256, 511, 512, 768, 999]);
    checkOneShare(
      scheme,
      Array.from({ length: 256 }, (_, secret) => secret),
    );
    checkFourShares(scheme);
    checkTwoShares(scheme, [0]);
  });

const splitScheme = (stage: SecretSharing): Scheme => ({
  name: 'split',
  share(secret, threshold, random) {
    const given = [secret, Math.max(3, threshold), threshold, random] as const;
    const shares = callForShares(stage, 'split', ...given);
    checkShape(formatCall('split', given), shares, given[1], secret.length);
    return shares.toSorted((a, b) => xOf(a) - xOf(b));
  },
});
