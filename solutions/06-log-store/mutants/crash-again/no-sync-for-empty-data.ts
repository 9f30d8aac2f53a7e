/** `open` does not sync if it returns no fields, although their removal may not be durable. */
import type { LogStore } from '@weekend/log-store';
import { logStore as reference } from '../../log-store.ts';
import { withMethods } from '../../mutant-helpers.ts';

export const logStore: LogStore = {
  async open(store) {
    const batch: typeof store.batch = (operations) => store.batch(operations, { sync: operations.length > 0 });
    const log = await reference.open(withMethods(store, { batch }));
    if (Object.keys(log.saved).length > 0) await store.batch([], { sync: true });
    return log;
  },
};
