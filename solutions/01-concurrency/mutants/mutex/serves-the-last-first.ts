/** Gives the lock to the caller that came last. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { createLock } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex: () =>
    createLock((line) => {
      const next = line.waiting.pop();
      if (next) next();
      else line.held = false;
    }),
};
