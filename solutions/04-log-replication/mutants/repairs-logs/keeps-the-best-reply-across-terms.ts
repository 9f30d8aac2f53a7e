/** Ignores a success below the follower's best reply, even if that reply was about a log of an earlier term (§5.3). */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state: State & { best?: Record<string, number> }, from, message, world) {
    if (message.success && message.term === state.currentTerm) {
      if (message.matchIndex < (state.best?.[from] ?? 0)) return;
      state.best = { ...state.best, [from]: message.matchIndex };
    }
    mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
