/** Adds the unknown sender of a ping to its list. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onPing(state, from, sequence, world) {
    if (!state.members[from]) reference.onUpdate(state, { kind: 'alive', member: from, incarnation: 0, from }, world);
    reference.onPing(state, from, sequence, world);
  },
};
