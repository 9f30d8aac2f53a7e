/** Saves its term and its vote only if the term changes. So a restart loses a vote in a term that the node already knew. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVote', ({ state, message, handle }) => {
  handle({}, message.term === state.currentTerm ? { save() {} } : {});
});
