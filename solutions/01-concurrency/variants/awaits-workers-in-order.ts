/** Starts all workers and awaits them in order. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  countPrimesOn(workers, from, to) {
    let previous = Promise.resolve(0);
    const run = (start: number, end: number): Promise<number> => {
      const count = workers.run(start, end);
      previous = previous.then(() => count);
      return previous;
    };
    return reference.countPrimesOn({ count: workers.count, run }, from, to);
  },
};
