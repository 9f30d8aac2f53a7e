/** Deletes its saved vote when it wins, so it votes again in the same term after a crash (§5.2). */
import type { Election } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

export const election: Election = {
  ...mainPath,

  onRequestVoteReply(state, from, message, world) {
    mainPath.onRequestVoteReply(state, from, message, world);
    if (state.role.kind === 'leader') world.save({ votedFor: null });
  },
};
