/** Does not sync the fields that Figure 2 does not have, so a power failure removes them although they were saved. */
import { withStore } from '../../mutant-helpers.ts';

export const logStore = withStore((store) => ({
  batch: (operations, options) =>
    store.batch(operations, /snapshot|members/.test(JSON.stringify(operations)) ? {} : options),
}));
