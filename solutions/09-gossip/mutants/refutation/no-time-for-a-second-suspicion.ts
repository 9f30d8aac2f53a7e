/** Declares a member dead at once if it is suspected again after a refutation. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    reference.onUpdate(state, update, world);
    if (update.incarnation > 1) reference.onSuspicionTimeout(state, update.member, world);
  },
};
