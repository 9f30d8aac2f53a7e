/** Stores only the result that `Promise.race` returns, so tasks that finish together lose their results. */
import type { Concurrency, Task } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  async atMost<T>(limit: number, tasks: readonly Task<T>[]) {
    type Outcome = { index: number; value: T } | undefined;
    const results: T[] = [];
    const errors: unknown[] = [];
    const running = new Set<Promise<Outcome>>();
    const collect = async (): Promise<void> => {
      const outcome = await Promise.race(running);
      if (outcome) results[outcome.index] = outcome.value;
    };
    for (const [index, task] of tasks.entries()) {
      if (running.size >= limit) await collect();
      const job: Promise<Outcome> = (async () => task())()
        .then(
          (value) => ({ index, value }),
          (error) => void errors.push(error),
        )
        .finally(() => running.delete(job));
      running.add(job);
    }
    while (running.size > 0) await collect();
    if (errors.length > 0) throw errors[0];
    return results;
  },
};
