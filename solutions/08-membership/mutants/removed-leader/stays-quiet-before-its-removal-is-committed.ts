/** Starts no election as soon as its removal is in its log, although the cluster may still need it (§4.2.2). */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  canStartElection: (state) => membersAt(state).members.voters.includes(state.me),
};
