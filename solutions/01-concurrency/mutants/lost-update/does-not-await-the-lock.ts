/** Returns before `lock.run` has finished, because an `await` is missing. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  async incrementSafely(cell, lock) {
    void lock.run(() => reference.incrementUnsafely(cell));
  },
};
