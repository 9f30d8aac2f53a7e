/** Stops the suspicion timer before it checks the incarnation of an `alive`. A further accuser hides this mistake. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    if (update.kind === 'alive') world.clearTimer(`suspicion ${update.member}`);
    reference.onUpdate(state, update, world);
  },
};
