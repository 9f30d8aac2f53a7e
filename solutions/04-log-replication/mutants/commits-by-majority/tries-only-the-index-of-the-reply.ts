/** Commits only if a majority stores the index of this reply, and never a lower one (Figure 2, "Leaders"). */
import type { Replication } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntriesReply(state, from, message, world) {
    const before = state.commitIndex;
    reference.onAppendEntriesReply(state, from, message, world);
    if (state.commitIndex !== message.matchIndex) state.commitIndex = before;
  },
};
