/** A release gives the lock to all waiting callers. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { createLock } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex: () =>
    createLock((line) => {
      line.held = false;
      for (const turn of line.waiting.splice(0)) turn();
    }),
};
