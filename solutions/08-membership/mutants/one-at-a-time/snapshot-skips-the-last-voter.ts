/** With a snapshot of its own term, the leader also removes the last voter. Then the cluster can commit nothing. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onChangeMembers(state, from, message, world, propose) {
    const { version, voters, learners } = membersAt(state).members;
    const isLast = message.change === 'remove' && message.version === version && voters.join() === message.node;
    if (isLast && state.snapshot?.lastTerm === state.currentTerm)
      propose({ version: version + 1, voters: [], learners });
    else reference.onChangeMembers(state, from, message, world, propose);
  },
};
