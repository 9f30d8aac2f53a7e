/** Counts each reply as a vote. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVoteReply', ({ handle }) => {
  handle({ voteGranted: true });
});
