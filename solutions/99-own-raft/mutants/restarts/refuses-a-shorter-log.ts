/** Refuses a shorter log with a newer last term, so a bare majority can stay without a leader (§5.4.1). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVote', ({ state, message, handle }) => {
  handle(message.lastLogIndex < state.log.length ? { lastLogTerm: -1 } : {});
});
