/** Deletes its saved vote when it wins, so it votes again in the same term after a crash (§5.2). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVoteReply(state, from, message, world) {
    reference.onRequestVoteReply(state, from, message, world);
    if (state.role.kind === 'leader') world.save({ votedFor: null });
  },
};
