/** Tests which arguments `split` and `combine` must refuse, and which they must accept. Any error is accepted. */

import type { SecretSharing, Share } from '@weekend/secret-sharing';
import { split } from '@weekend/secret-sharing/field';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { describeCall, findError, refuses } from '../call.ts';
import { failure } from '../check.ts';
import type { ErrorReason } from '../texts/mistakes.en.ts';
import { splits } from './split-and-combine.ts';

export const limits: MilestoneTest<SecretSharing> = (stage, { seed }) =>
  findMistake(() => {
    for (const [reason, ...given] of impossibleSplits) refuses(stage, 'split', given, reason);
    for (const [reason, ...shares] of impossibleShares) refuses(stage, 'combine', [shares], reason);
    const random = new Random(seed, 'limits');
    for (const [secret, shares, threshold] of largestSplits) {
      const error = findError(() => splits(stage, secret, shares, threshold, random));
      const call = describeCall('split', [secret, shares, threshold]);
      if (error !== undefined) throw failure('valid-refused', { ...call, error });
    }
  });

const secret = [1, 2, 3];
const random = Array.from({ length: 3 * 300 }, (_, i) => (i * 7) % 256);

const largestSplits = [
  [[9], 2, 2],
  [secret, 5, 5],
  [secret, 255, 2],
  [[200], 255, 255],
] as const;

type Split = Parameters<SecretSharing['split']>;

const impossibleSplits: readonly (readonly [ErrorReason, ...Split])[] = [
  ['empty-secret', [], 3, 2, []],
  ['threshold-below-2', secret, 3, 1, []],
  ['threshold-below-2', secret, 3, 0, []],
  ['threshold-above-shares', secret, 3, 4, random.slice(0, 9)],
  ['threshold-above-shares', secret, 2, 3, random.slice(0, 6)],
  ['too-many-shares', secret, 256, 2, random.slice(0, 3)],
  ['too-many-shares', secret, 300, 2, random.slice(0, 3)],
  ['too-many-shares', secret, 256, 256, random.slice(0, 3 * 255)],
];

const [a, b, c] = split(secret, [[4], [5], [6]], [1, 2, 3]) as [Share, Share, Share];
const otherWithXOfA = [9, 8, 7, 1];

const impossibleShares: readonly (readonly [ErrorReason, ...Share[]])[] = [
  ['one-share'],
  ['one-share', a],
  ['same-x', a, a],
  ['same-x', a, b, a],
  ['same-x', a, otherWithXOfA],
  ['same-x', b, a, c, otherWithXOfA],
  ['different-lengths', a, b.slice(1)],
  ['different-lengths', a.slice(1), b],
  ['different-lengths', a, b, c.slice(1)],
  ['different-lengths', a, b, [0, ...c]],
  ['different-lengths', a, [0, ...b], c],
  ['x-only', [1], [2]],
];
