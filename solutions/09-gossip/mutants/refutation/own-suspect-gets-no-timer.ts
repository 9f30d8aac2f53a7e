/** Sets the status of a silent target directly. Its own update is then not newer than the entry, so no timer starts (§4.2). */
import type { Membership } from '@weekend/gossip';
import { gossip as mainPath } from '../../main-path.ts';

export const gossip: Membership = {
  ...mainPath,
  onProbe(state, world) {
    const silent = state.probe && state.members[state.probe.target];
    if (silent?.status === 'alive') silent.status = 'suspect';
    mainPath.onProbe(state, world);
  },
};
