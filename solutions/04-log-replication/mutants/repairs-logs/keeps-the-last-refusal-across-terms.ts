/** Ignores a second refusal at the same `nextIndex`, even in a later term, so the follower never catches up (§5.3). */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state: State & { refusedAt?: Record<string, number> }, from, message, world) {
    if (state.role.kind === 'leader' && !message.success && message.term === state.currentTerm) {
      const next = state.role.nextIndex[from] ?? 1;
      if (state.refusedAt?.[from] === next) return;
      state.refusedAt = { ...state.refusedAt, [from]: next };
    }
    mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
