/** Ends the probe when the target sends a ping, although the target may be unable to receive (§3.1). */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onPing(state, from, sequence, world) {
    reference.onPing(state, from, sequence, world);
    if (state.probe?.target === from) state.probe = null;
  },
};
