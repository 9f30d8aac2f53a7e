/** Joins the results with `concat`, so a result that is an array becomes several results. */
import type { Concurrency } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';

export const concurrency: Concurrency = {
  ...reference,

  oneAfterAnother: async (tasks) => {
    const results = await reference.oneAfterAnother(tasks);
    return results.slice(0, 0).concat(...results);
  },
};
