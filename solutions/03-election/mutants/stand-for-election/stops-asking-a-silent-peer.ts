/** After 200 elections without a leader, no longer asks its first peer. If only this peer returns, the node cannot win. */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

type WithCount = State & { failures?: number };

export const election: Election = {
  ...reference,

  onElectionTimeout(state: WithCount, world) {
    state.failures = (state.failures ?? 0) + 1;
    const { peers } = state;
    if (state.failures > 200 && peers.length > 1) Object.assign(state, { peers: peers.slice(1) });
    reference.onElectionTimeout(state, world);
    Object.assign(state, { peers });
  },

  onLeaderHeard(state: WithCount, ...rest) {
    state.failures = 0;
    reference.onLeaderHeard(state, ...rest);
  },
};
