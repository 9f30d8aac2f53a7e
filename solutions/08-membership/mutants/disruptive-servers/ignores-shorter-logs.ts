/** Ignores each candidate with a shorter log, although only such a candidate may be able to win (§5.4.1). */
import type { Membership } from '@weekend/raft';
import { membership as mainPath } from '../../main-path.ts';

export const membership: Membership = {
  ...mainPath,

  ignoresVoteRequest: (state, from, message, world) =>
    message.lastLogIndex < state.log.length || mainPath.ignoresVoteRequest(state, from, message, world),
};
