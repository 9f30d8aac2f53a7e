/** Lists a member as alive when it replies to an indirect ping, even if it has left since then. */
import type { Membership, State } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

type WithTargets = State & { targets?: Record<number, string> };

export const gossip: Membership = {
  ...reference,
  onIndirectPing(state: WithTargets, from, sequence, target, world) {
    reference.onIndirectPing(state, from, sequence, target, world);
    state.targets = { [state.sequence]: target };
  },
  onAck(state: WithTargets, sequence, world) {
    const target = state.members[state.targets?.[sequence] ?? ''];
    if (target) target.status = 'alive';
    reference.onAck(state, sequence, world);
  },
};
