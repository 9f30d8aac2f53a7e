/** Checks once per term whether it is the only node. So it still commits alone after the cluster has grown (§5.3). */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onCommand(state: State & { aloneIn?: number }, command, world) {
    const index = mainPath.onCommand(state, command, world);
    if (state.peers.length === 0) state.aloneIn = state.currentTerm;
    if (index !== null && state.aloneIn === state.currentTerm) state.commitIndex = index;
    return index;
  },
};
