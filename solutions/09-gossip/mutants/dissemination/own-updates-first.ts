/** Puts its own refutation before updates that were sent less often (§4.1). */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  selectUpdates(state, to, limit) {
    const own = state.outgoing.find(({ update }) => update.kind === 'alive' && update.member === state.me)?.update;
    const updates = reference.selectUpdates(state, to, limit);
    return own && !updates.includes(own) ? [own, ...updates.slice(1)] : updates;
  },
};
