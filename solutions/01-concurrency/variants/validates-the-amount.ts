/** Counts money in cents, and refuses an amount that is not a positive integer. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  async transfer(from, to, amount) {
    if (!Number.isInteger(amount) || amount <= 0) throw new RangeError('The amount must be a positive integer');
    await reference.transfer(from, to, amount);
  },
};
