/** A suspect that is suspected again with a higher incarnation keeps its old timer, so it has too little time to refute (§4.2). */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../../gossip.ts';
import { withChanges } from '../../mutant-helpers.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    const known = update.kind === 'suspect' ? state.members[update.member] : undefined;
    const isSuspectedAgain =
      update.kind === 'suspect' && known?.status === 'suspect' && update.incarnation > known.incarnation;
    reference.onUpdate(state, update, isSuspectedAgain ? withChanges(world, { setTimer() {} }) : world);
  },
};
