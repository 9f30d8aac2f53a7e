/** Does not reply to a member that it lists as left. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onPing(state, from, sequence, world) {
    if (state.members[from]?.status !== 'left') reference.onPing(state, from, sequence, world);
  },
};
