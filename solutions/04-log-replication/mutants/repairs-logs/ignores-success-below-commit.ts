/** Ignores a success below `commitIndex`, so a follower that gets its entries in parts never catches up (§5.3). */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    if (message.success && message.matchIndex < state.commitIndex) return;
    mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
