/** Sends each update log₂ n times, where n counts only the other live members. */
import { liveMembers, type Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  selectUpdates(state, to, limit) {
    const updates = reference.selectUpdates(state, to, limit);
    const times = Math.log2(liveMembers(state).length);
    state.outgoing = state.outgoing.filter(({ sent }) => sent < times);
    return updates;
  },
};
