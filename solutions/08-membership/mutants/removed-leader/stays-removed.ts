/** Never starts an election after its removal, even if it is added again. */
import type { Membership, State } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onMembersCommitted(state: State & { isRemoved?: boolean }, members, ...rest) {
    if (![...members.voters, ...members.learners].includes(state.me)) state.isRemoved = true;
    reference.onMembersCommitted(state, members, ...rest);
  },

  canStartElection: (state: State & { isRemoved?: boolean }) => !state.isRemoved && reference.canStartElection(state),
};
