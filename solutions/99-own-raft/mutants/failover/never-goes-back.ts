/** Ignores a refusal, so a follower that has missed entries never catches up (§5.3). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntriesReply', ({ state, message, handle }) => {
  if (message.success || message.term > state.currentTerm) handle();
});
