/** A former leader asks only the nodes that elected it. If one of them fails, it cannot win, although a majority runs. */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

type WithVoters = State & { lastVoters?: string[] };

export const election: Election = {
  ...reference,

  onRequestVoteReply(state: WithVoters, from, message, world) {
    const { role } = state;
    reference.onRequestVoteReply(state, from, message, world);
    if (role.kind === 'candidate' && state.role.kind === 'leader') state.lastVoters = role.votes;
  },

  onElectionTimeout(state: WithVoters, world) {
    const { peers, lastVoters = peers } = state;
    Object.assign(state, { peers: peers.filter((peer) => lastVoters.includes(peer)) });
    reference.onElectionTimeout(state, world);
    Object.assign(state, { peers });
  },
};
