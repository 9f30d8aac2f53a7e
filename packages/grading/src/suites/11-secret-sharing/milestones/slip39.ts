/** Tests `interpolate` as SLIP-0039 uses it: up to 16 shares with x = 0 to 15, and values at x = 254 and 255. */
import type { SecretSharing } from '@weekend/secret-sharing';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { drawBytes, drawSome } from '../draw.ts';
import { interpolates } from './polynomials.ts';

export const slip39: MilestoneTest<SecretSharing> = (stage, { seed }) =>
  findMistake(() => {
    const random = new Random(seed, 'slip39');
    const xs = Array.from({ length: 16 }, (_, x) => x);
    for (let threshold = 2; threshold <= xs.length; threshold++)
      for (const x of [254, 255]) interpolates(stage, drawBytes(random, threshold), drawSome(random, xs, threshold), x);
  });
