/** Stores the results outside the function, so concurrent calls mix their results. */
import type { Concurrency, Task } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

let results: unknown[] = [];

export const concurrency: Concurrency = {
  ...reference,

  async oneAfterAnother<T>(tasks: readonly Task<T>[]) {
    results = [];
    for (const task of tasks) results.push(await task());
    return results as T[];
  },
};
