/** Keeps only the newest request of each member, because a member has only one probe at a time. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onIndirectPing(state, from, sequence, target, world) {
    state.relays = state.relays.filter(({ requester }) => requester !== from);
    reference.onIndirectPing(state, from, sequence, target, world);
  },
};
