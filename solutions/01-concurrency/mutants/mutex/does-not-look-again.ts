/** A woken caller takes the lock without checking whether a new caller was faster. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { createLock } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex: () =>
    createLock((line) => {
      line.held = false;
      line.waiting.shift()?.();
    }),
};
