/** Counts a vote again if the network repeats it. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVoteReply', ({ state, from, message, handle }) => {
  const { role } = state;
  const isCounted = role.kind === 'candidate' && message.term === state.currentTerm && message.voteGranted;
  if (isCounted && role.votes.includes(from)) role.votes.push(from);
  handle();
});
