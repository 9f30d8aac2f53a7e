/** Adds the second node of a cluster as a voter, so nothing commits until it has caught up (dissertation §4.2.1). */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onChangeMembers(state, from, message, world, propose) {
    reference.onChangeMembers(state, from, message, world, (members) => {
      const isSecond = message.change === 'add' && members.voters.length === 1 && members.learners.length === 1;
      return propose(isSecond ? { ...members, voters: [...members.voters, message.node], learners: [] } : members);
    });
  },
};
