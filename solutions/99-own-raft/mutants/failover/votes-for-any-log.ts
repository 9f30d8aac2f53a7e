/** Votes for a candidate whose log is older than its own (§5.4.1). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVote', ({ message, handle }) => {
  handle({ lastLogTerm: message.term });
});
