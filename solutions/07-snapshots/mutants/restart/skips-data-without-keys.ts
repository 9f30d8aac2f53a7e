/** Does not restore data that has no keys, and so loses its sessions. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  onRestored(state, snapshot) {
    const { machine } = state.kv;
    reference.onRestored(state, snapshot);
    if (state.kv.machine.pairs.length === 0) state.kv.machine = machine;
  },
};
