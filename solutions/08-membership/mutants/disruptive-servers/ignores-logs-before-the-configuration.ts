/** Ignores a candidate whose log ends before the latest configuration, even if that log is more up to date. Each election can then fail. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as mainPath } from '../../main-path.ts';

export const membership: Membership = {
  ...mainPath,

  ignoresVoteRequest: (state, from, message, world) =>
    message.lastLogIndex < membersAt(state).index || mainPath.ignoresVoteRequest(state, from, message, world),
};
