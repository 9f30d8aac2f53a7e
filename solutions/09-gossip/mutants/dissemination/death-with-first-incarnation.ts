/** Announces each death with incarnation 1, so the others ignore it if the member has ever refuted. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onSuspicionTimeout(state, member, world) {
    reference.onSuspicionTimeout(state, member, world);
    const last = state.outgoing.at(-1);
    if (last?.update.kind === 'dead') last.update = { ...last.update, incarnation: 1 };
  },
};
