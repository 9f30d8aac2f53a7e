/** Wins with its own vote in a cluster of up to three. As a leader, it then ignores vote requests, which §6 allows. */
import type { Election } from '@weekend/raft';
import { election as sticky } from '../../variants/sticky.ts';

export const election: Election = {
  ...sticky,
  onElectionTimeout(state, world) {
    sticky.onElectionTimeout(state, world);
    if (state.role.kind === 'candidate' && state.role.votes.length >= state.peers.length / 2)
      state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  },
};
