/** Safe. Adds a field to `role` only at the beginning of its term. */
import { lastIndex, lastTerm, type Replication, type State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithLead = State['role'] & { lead: { first: number } };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    if (lastTerm(state.log) !== state.currentTerm) (state.role as WithLead).lead = { first: lastIndex(state.log) + 1 };
    mainPath.onElected(state, world);
  },

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader') return;
    const before = state.commitIndex;
    mainPath.onAppendEntriesReply(state, from, message, world);
    if (state.commitIndex < (state.role as WithLead).lead.first) state.commitIndex = before;
  },
};
