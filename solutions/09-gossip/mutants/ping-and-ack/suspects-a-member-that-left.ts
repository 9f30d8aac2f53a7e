/** Suspects the target of a failed probe, even if it has left in the meantime. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onProbe(state, world) {
    const target = state.probe && state.members[state.probe.target];
    if (target?.status === 'left') target.status = 'alive';
    reference.onProbe(state, world);
  },
};
