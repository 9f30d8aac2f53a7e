/** Lists a suspect as alive when it replies to a probe. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onAck(state, sequence, world) {
    const target = state.probe?.sequence === sequence && state.members[state.probe.target];
    if (target && target.status === 'suspect') target.status = 'alive';
    reference.onAck(state, sequence, world);
  },
};
