/** A release wakes one caller and discards the other waiting ones. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { createLock } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex: () =>
    createLock((line) => {
      const [next] = line.waiting.splice(0);
      if (next) next();
      else line.held = false;
    }),
};
