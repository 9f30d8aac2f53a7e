/** Ignores candidates while it has a part of a snapshot, also after its sender has stopped (dissertation §4.2.3). */
import type { Membership } from '@weekend/raft';
import { membership as mainPath } from '../../main-path.ts';

export const membership: Membership = {
  ...mainPath,

  ignoresVoteRequest: (state, from, message, world) =>
    state.receiving !== undefined || mainPath.ignoresVoteRequest(state, from, message, world),
};
