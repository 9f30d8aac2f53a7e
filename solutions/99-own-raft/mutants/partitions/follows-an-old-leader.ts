/** Accepts the entries of an outdated leader (§5.1). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntries', ({ state, message, handle }) => {
  const isFollower = state.role.kind === 'follower';
  handle(isFollower && message.entries.length > 0 ? { term: Math.max(message.term, state.currentTerm) } : {});
});
