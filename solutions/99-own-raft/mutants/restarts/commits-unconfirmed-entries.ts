/** A follower commits entries that the message has not confirmed, and that can come from an earlier leader. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntries', ({ state, message, handle }) => {
  handle();
  if (message.term < state.currentTerm) return;
  state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, state.log.length));
});
