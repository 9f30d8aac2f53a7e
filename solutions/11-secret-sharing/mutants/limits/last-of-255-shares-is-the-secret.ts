/** Evaluates the polynomials at x modulo 255, so the share with x = 255 contains the secret. */
import type { SecretSharing } from '@weekend/secret-sharing';
import { secretSharing as reference } from '../../secret-sharing.ts';

export const secretSharing: SecretSharing = {
  ...reference,

  split: (secret, shares, threshold, random) =>
    reference
      .split(secret, shares, threshold, random)
      .map((share) => (share.at(-1) === 255 ? [...secret, 255] : share)),
};
