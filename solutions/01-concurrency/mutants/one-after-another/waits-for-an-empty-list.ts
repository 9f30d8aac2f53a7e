/** Resolves only when the last task ends, so it waits forever if the list is empty. */
import type { Concurrency, Task } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  allAtOnce<T>(tasks: readonly Task<T>[]) {
    return new Promise<T[]>((resolve, reject) => {
      const results: T[] = [];
      let running = tasks.length;
      for (const [index, task] of tasks.entries())
        task().then((result) => {
          results[index] = result;
          running -= 1;
          if (running === 0) resolve(results);
        }, reject);
    });
  },
};
