/** Restores the data only if `changedAt` is higher, so a store that never sets this field loses its keys (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onRestored(state, snapshot) {
    const { machine } = state.kv;
    reference.onRestored(state, snapshot);
    if (state.kv.machine.changedAt <= machine.changedAt) state.kv.machine = machine;
  },
};
