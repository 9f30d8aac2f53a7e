/** Safe. Never resets its table in `role`. A node that is added again first catches up as a learner, which has its own `role`. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithTable = State['role'] & { confirmed?: Record<string, number> };

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const table = ((state.role as WithTable).confirmed ??= {});
    const confirmed = table[from] ?? 0;
    if (message.success) table[from] = Math.max(confirmed, message.matchIndex);
    else if ((state.role.nextIndex[from] ?? 1) - 1 <= confirmed) return;
    mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
