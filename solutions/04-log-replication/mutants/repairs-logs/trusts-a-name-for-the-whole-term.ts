/** Never lowers `nextIndex` to an entry that the peer has confirmed in this term. A new voter that misses such an entry never catches up. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

type WithNotes = State & { confirmed?: Record<string, number> };

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state: WithNotes, from, message, world) {
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const key = `${message.term} ${from}`;
    const confirmed = state.confirmed?.[key] ?? 0;
    if (message.success) state.confirmed = { ...state.confirmed, [key]: Math.max(confirmed, message.matchIndex) };
    else if ((state.role.nextIndex[from] ?? 1) - 1 <= confirmed) return;
    mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
