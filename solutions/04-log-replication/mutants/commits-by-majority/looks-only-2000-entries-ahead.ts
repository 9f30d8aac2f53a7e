/** Commits only within 2,000 entries of `commitIndex`. After a restart with a longer log, the cluster never commits again. */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    const before = state.commitIndex;
    mainPath.onAppendEntriesReply(state, from, message, world);
    if (state.commitIndex > before + 2_000) state.commitIndex = before;
  },
};
