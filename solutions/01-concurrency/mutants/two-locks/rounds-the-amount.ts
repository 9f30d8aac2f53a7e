/** Transfers whole amounts only. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,
  transfer: (from, to, amount) => reference.transfer(from, to, Math.floor(amount)),
};
