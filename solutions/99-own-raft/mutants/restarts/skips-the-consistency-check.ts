/** Accepts entries although its previous entry has another term (§5.3). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntries', ({ state, message, handle }) => {
  handle({ prevLogTerm: state.log[message.prevLogIndex - 1]?.term ?? message.prevLogTerm });
});
