/** Lists a dead member as alive when its request for an indirect ping arrives, although the request can be older than the crash. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onIndirectPing(state, from, sequence, target, world) {
    const sender = state.members[from];
    if (sender?.status === 'dead') sender.status = 'alive';
    reference.onIndirectPing(state, from, sequence, target, world);
  },
};
