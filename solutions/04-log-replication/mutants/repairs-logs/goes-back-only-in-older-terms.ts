/** Ignores a refusal of an entry of its own term, so a follower stays behind after a change of the members. */
import { type Replication, termAt } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader') return;
    const isOwnEntry = termAt(state.log, (state.role.nextIndex[from] ?? 1) - 1) === state.currentTerm;
    if (message.success || !isOwnEntry) mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
