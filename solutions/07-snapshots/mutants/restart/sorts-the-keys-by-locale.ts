/** Sorts the restored keys in another order than the store uses for its search. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onRestored(state, snapshot) {
    reference.onRestored(state, snapshot);
    state.kv.machine.pairs.sort((a, b) => a.key.localeCompare(b.key));
  },
};
