/** Tests GF(256): every product, and quotients with every divisor. */

import type { Byte, SecretSharing } from '@weekend/secret-sharing';
import { divide, multiply } from '@weekend/secret-sharing/field';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { compareNumber, refuses } from '../call.ts';
import { allBytes } from '../draw.ts';

export const bytes: MilestoneTest<SecretSharing> = (stage) =>
  findMistake(() => {
    // A student can calculate these by hand. The second one differs with any other polynomial.
    multiplies(stage, 3, 7, 9);
    multiplies(stage, 128, 2, 27);
    // An example from FIPS 197 §4.2.
    multiplies(stage, 0x57, 0x83, 0xc1);
    for (const a of allBytes) for (const b of allBytes) multiplies(stage, a, b, multiply(a, b));
    const dividends = allBytes.filter((a) => a % 5 === 0);
    for (const b of allBytes.slice(1))
      for (const a of [...dividends, b]) compareNumber(stage, ['divide', a, b], divide(a, b));
    for (const a of [1, 87, 255, 0]) refuses(stage, 'divide', [a, 0], 'divisor-zero');
  });

const multiplies = (stage: SecretSharing, a: Byte, b: Byte, product: Byte): void =>
  compareNumber(stage, ['multiply', a, b], product, {
    cause: (result) => (a === 0 || b === 0 ? 'zero-factor' : result === multiply(a, b, 0x11d) && 'other-field'),
  });
