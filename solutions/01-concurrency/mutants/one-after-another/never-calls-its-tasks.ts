/** Writes `await task` without `()`, so no task starts. */
import type { Concurrency, Task } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  async oneAfterAnother<T>(tasks: readonly Task<T>[]) {
    const results: T[] = [];
    for (const task of tasks) results.push((await task) as T);
    return results;
  },
};
