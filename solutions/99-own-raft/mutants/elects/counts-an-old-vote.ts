/** Counts a vote of an earlier election. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVoteReply', ({ state, message, handle }) => {
  handle({ term: Math.max(message.term, state.currentTerm) });
});
