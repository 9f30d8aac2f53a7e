/** Ignores any number of damaged records at the end, although only one can be torn. */
import { isWhole, withStore } from '../../mutant-helpers.ts';

export const logStore = withStore((store) => ({
  async *iterator(range) {
    for await (const record of store.iterator(range)) if (isWhole(record[1])) yield record;
  },
}));
