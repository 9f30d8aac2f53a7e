/** Counts only the peers of its first term as the leader, so its majority is wrong after the cluster has grown. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state: State & { firstPeers?: string[] }, from, message, world) {
    state.firstPeers ??= [...state.peers];
    const view = { ...state, peers: state.firstPeers };
    mainPath.onAppendEntriesReply(view, from, message, world);
    state.commitIndex = view.commitIndex;
  },
};
