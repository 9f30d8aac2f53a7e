/**
 * Tests that every secret fits equally well if one share is missing. For this, splits secrets with every value of a
 * random byte and checks the resulting shares.
 */

import type { SecretSharing } from '@weekend/secret-sharing';
import { xOf } from '@weekend/secret-sharing/field';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { callForArray, describeCall } from '../call.ts';
import { allBytes } from '../draw.ts';
import { checkSecrecy, type Scheme } from '../secrecy.ts';
import { checkShape } from './split-and-combine.ts';

export const perfectSecrecy: MilestoneTest<SecretSharing> = (stage) =>
  findMistake(() => checkSecrecy(splitScheme(stage), allBytes));

const splitScheme = (stage: SecretSharing): Scheme => ({
  name: 'split',
  share(secret, threshold, random) {
    const given = [secret, Math.max(3, threshold), threshold, random] as const;
    const shares = callForArray(stage, 'split', ...given);
    checkShape(describeCall('split', given), shares, given[1], secret.length);
    return shares.toSorted((a, b) => xOf(a) - xOf(b));
  },
});
