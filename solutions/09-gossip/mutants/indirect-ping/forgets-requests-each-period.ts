/** Forgets the requests of other members when its own period begins. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onProbe(state, world) {
    state.relays = [];
    reference.onProbe(state, world);
  },
};
