/** Restores only the fields that stage 05 uses, so a restarted node has lost the locks (§7). */
import type { Snapshots } from '@weekend/raft';
import { snapshots as mainPath } from '../../main-path.ts';

export const snapshots: Snapshots = {
  ...mainPath,

  onRestored(state, snapshot) {
    mainPath.onRestored(state, snapshot);
    const { pairs, sessions, graves, graveless, changedAt } = state.kv.machine;
    state.kv.machine = { pairs, sessions, graves, graveless, changedAt };
  },
};
