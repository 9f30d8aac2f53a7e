/** Counts all entries before `nextIndex` after a success, even if the reply is older than a change of the members. */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader') return;
    const matchIndex = Math.max(message.matchIndex, (state.role.nextIndex[from] ?? 1) - 1);
    mainPath.onAppendEntriesReply(state, from, { ...message, matchIndex }, world);
  },
};
