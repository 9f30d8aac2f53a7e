/** Restores only the fields that stage 05 uses, so a restarted node has lost the locks (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  onRestored(state, snapshot) {
    reference.onRestored(state, snapshot);
    const { pairs, sessions, graves, graveless, changedAt } = state.kv.machine;
    state.kv.machine = { pairs, sessions, graves, graveless, changedAt };
  },
};
