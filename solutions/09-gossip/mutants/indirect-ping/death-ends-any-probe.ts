/** Ends the current probe when a suspect dies, although the probe has another target. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onSuspicionTimeout(state, member, world) {
    reference.onSuspicionTimeout(state, member, world);
    state.probe = null;
  },
};
