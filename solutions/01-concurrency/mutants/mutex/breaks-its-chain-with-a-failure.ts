/** `run` waits only for the previous `run`, not for a caller of `acquire`. If one `run` fails, all later ones fail too. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  mutex() {
    const { acquire } = reference.mutex();
    let last: Promise<unknown> = Promise.resolve();
    return {
      acquire,
      run<T>(critical: () => Promise<T>) {
        const next = last.then(critical);
        last = next;
        return next;
      },
    };
  },
};
