/** Starts at most 50 tasks at the same time. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,
  allAtOnce: (tasks) => reference.atMost(50, tasks),
};
