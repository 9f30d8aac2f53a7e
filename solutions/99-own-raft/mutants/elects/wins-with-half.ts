/** Takes half of the nodes for a majority, so four nodes can have two leaders. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVoteReply', ({ state, handle }) => {
  const isEven = state.peers.length % 2 === 1;
  if (isEven && state.role.kind === 'candidate' && state.role.votes.length === 1) state.role.votes.push(state.me);
  handle();
});
