/** Lowers `nextIndex` to `matchIndex` instead of keeping it above. After repeated refusals, `prevLogIndex` is -1 (§5.3). */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    if (message.success) return mainPath.onAppendEntriesReply(state, from, message, world);
    const { nextIndex, matchIndex } = state.role;
    nextIndex[from] = Math.max((nextIndex[from] ?? 1) - 1, matchIndex[from] ?? 0);
    mainPath.sendEntries(state, from, world);
  },
};
