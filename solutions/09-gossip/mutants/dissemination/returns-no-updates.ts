/** Selects the updates, but does not return them. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  selectUpdates(state, to, limit) {
    reference.selectUpdates(state, to, limit);
    return [];
  },
};
