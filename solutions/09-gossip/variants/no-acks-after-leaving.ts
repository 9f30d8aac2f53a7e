/** Ignores pings after `onLeave`, like a process that has ended. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onPing(state, from, sequence, world) {
    if (state.members[state.me]?.status !== 'left') reference.onPing(state, from, sequence, world);
  },
};
