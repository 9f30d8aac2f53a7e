/** Lists the sender of each ping as alive, so a late ping brings back a member that has left. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onPing(state, from, sequence, world) {
    const sender = state.members[from];
    if (sender) sender.status = 'alive';
    reference.onPing(state, from, sequence, world);
  },
};
