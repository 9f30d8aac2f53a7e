/** Does not restart its timer for a heartbeat that arrives soon after the last restart (§5.2). */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  onLeaderHeard(state: State & { restartedAt?: number }, leader, term, world) {
    const isKnown = state.role.kind === 'follower' && state.role.leader === leader;
    if (isKnown && world.now < (state.restartedAt ?? 0) + 25) return;
    state.restartedAt = world.now;
    reference.onLeaderHeard(state, leader, term, world);
  },
};
