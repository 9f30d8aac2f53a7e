/** Does not mark the lock as free if no caller is waiting. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { createLock } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex: () => createLock(({ waiting }) => waiting.shift()?.()),
};
