/** Caches the x values for each set of shares, although their order can change. */
import type { SecretSharing } from '@weekend/secret-sharing';
import { secretSharing as reference } from '../../secret-sharing.ts';

const cache = new Map<string, number[]>();

export const secretSharing: SecretSharing = {
  ...reference,

  combine(shares) {
    const xs = shares.map((share) => share.at(-1) ?? 0);
    const key = xs.toSorted().join();
    const cached = cache.get(key) ?? xs;
    cache.set(key, cached);
    return reference.combine(shares.map((share, i) => share.with(-1, cached[i] ?? 0)));
  },
};
