/** Keeps only the newest 128 updates. In a large cluster, the others are never sent (§4.1). */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    reference.onUpdate(state, update, world);
    state.outgoing = state.outgoing.slice(-128);
  },
};
