/** Drops the updates that a member reported before it died. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    if (update.kind === 'dead')
      state.outgoing = state.outgoing.filter(
        ({ update: old }) => old.kind === 'event' || old.member === update.member || old.from !== update.member,
      );
    reference.onUpdate(state, update, world);
  },
};
