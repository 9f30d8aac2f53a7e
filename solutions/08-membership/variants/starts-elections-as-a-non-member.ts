/** Follows §4.2.2 literally: a node outside the latest configuration starts elections until that entry is committed. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../membership.ts';

export const membership: Membership = {
  ...reference,
  canStartElection(state) {
    const { index, members } = membersAt(state);
    return members.voters.includes(state.me) || (index > state.commitIndex && !members.learners.includes(state.me));
  },
};
