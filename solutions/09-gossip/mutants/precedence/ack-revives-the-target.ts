/** Lists the target of a probe as alive after its ack, even if the target has left since the ping. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onAck(state, sequence, world) {
    const target = state.probe?.sequence === sequence && state.members[state.probe.target];
    if (target) target.status = 'alive';
    reference.onAck(state, sequence, world);
  },
};
