/** A node that leads again counts a reply to its earlier term, which describes another log. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntriesReply', ({ state, message, handle }) => {
  handle({ term: Math.max(message.term, state.currentTerm), index: Math.min(message.index, state.log.length) });
});
