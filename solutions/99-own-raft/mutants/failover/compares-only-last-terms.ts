/** Votes for a candidate with the same last term and a shorter log (§5.4.1). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVote', ({ state, handle }) => {
  handle({ lastLogIndex: state.log.length });
});
