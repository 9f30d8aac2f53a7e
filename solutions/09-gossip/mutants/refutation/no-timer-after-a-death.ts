/** Runs no timer for a suspect that was listed as dead before. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    const wasDead = state.members[update.member]?.status === 'dead';
    reference.onUpdate(state, update, world);
    if (wasDead) world.clearTimer(`suspicion ${update.member}`);
  },
};
