/** Raises the incarnation of a silent target, so the suspicion also wins against the target's refutation (§4.2). */
import type { Membership } from '@weekend/gossip';
import { gossip as mainPath } from '../../main-path.ts';

export const gossip: Membership = {
  ...mainPath,

  onProbe(state, world) {
    const silent = state.probe && state.members[state.probe.target];
    if (silent) silent.incarnation += 1;
    mainPath.onProbe(state, world);
  },
};
