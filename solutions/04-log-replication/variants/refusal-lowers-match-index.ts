/** Lowers `matchIndex` after a refusal. The next successful reply raises it again. */
import type { Replication } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

export const logReplication: Replication = {
  ...reference,
  onAppendEntriesReply(state, from, message, world) {
    const { role, currentTerm } = state;
    if (role.kind === 'leader' && message.term === currentTerm && !message.success)
      role.matchIndex[from] = Math.max(0, (role.matchIndex[from] ?? 0) - 1);
    reference.onAppendEntriesReply(state, from, message, world);
  },
};
