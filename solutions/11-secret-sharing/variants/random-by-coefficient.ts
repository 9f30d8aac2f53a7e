/** Uses the random bytes in another order: first those for x¹ of all bytes, then those for x² … */
import type { SecretSharing } from '@weekend/secret-sharing';
import { type inOrder, refreshWith, splitWith } from '../mutant-helpers.ts';
import { secretSharing as reference } from '../secret-sharing.ts';

const coefficients: typeof inOrder = (i, threshold, random) =>
  Array.from({ length: threshold - 1 }, (_, power) => random[i + (power * random.length) / (threshold - 1)] ?? 0);

export const secretSharing: SecretSharing = {
  ...reference,

  split: splitWith({ coefficients }),
  refresh: refreshWith((i, threshold, random, byte) => [0, ...coefficients(i, threshold, random, byte)]),
};
