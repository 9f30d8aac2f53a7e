/** Suspects the target when it asks the helpers, so their acks come too late (§3.1). */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onProbeTimeout(state, world) {
    reference.onProbeTimeout(state, world);
    if (!state.probe) return;
    const member = state.probe.target;
    const incarnation = state.members[member]?.incarnation ?? 0;
    reference.onUpdate(state, { kind: 'suspect', member, incarnation, from: state.me }, world);
  },
};
