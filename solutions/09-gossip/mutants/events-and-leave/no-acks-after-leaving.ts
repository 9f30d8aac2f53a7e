/** Ignores pings after `onLeave`, so no ack carries its last updates. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onPing(state, from, sequence, world) {
    if (state.members[state.me]?.status !== 'left') reference.onPing(state, from, sequence, world);
  },
};
