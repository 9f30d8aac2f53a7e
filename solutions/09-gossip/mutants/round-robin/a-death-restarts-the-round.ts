/** Starts a new round after each death, so some members wait very long for a probe (§4.3). */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    reference.onUpdate(state, update, world);
    if (update.kind === 'dead') state.probeOrder = [];
  },
};
