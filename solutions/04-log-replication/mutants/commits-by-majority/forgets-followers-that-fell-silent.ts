/** Counts the majority without the followers whose last reply is 2 seconds old. A minority can then commit. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state: State & { repliedAt?: Record<string, number> }, from, message, world) {
    state.repliedAt = { ...state.repliedAt, [from]: world.now };
    const copy = {
      ...state,
      peers: state.peers.filter((peer) => world.now - (state.repliedAt?.[peer] ?? world.now) < 2_000),
    };
    mainPath.onAppendEntriesReply(copy, from, message, world);
    state.commitIndex = copy.commitIndex;
  },
};
