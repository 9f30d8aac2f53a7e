/** An update about a member removes the events that wait to be sent. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    state.outgoing = state.outgoing.filter((item) => item.update.kind !== 'event');
    reference.onUpdate(state, update, world);
  },
};
