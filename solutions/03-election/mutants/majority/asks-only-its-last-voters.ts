/** A former leader asks only the nodes that elected it. If one of them fails, it cannot win, although a majority runs. */
import type { Election, State } from '@weekend/raft';
import { election as mainPath } from '../../main-path.ts';

type WithVoters = State & { lastVoters?: string[] };

export const election: Election = {
  ...mainPath,

  onRequestVoteReply(state: WithVoters, from, message, world) {
    const { role } = state;
    mainPath.onRequestVoteReply(state, from, message, world);
    if (role.kind === 'candidate' && state.role.kind === 'leader') state.lastVoters = role.votes;
  },

  onElectionTimeout(state: WithVoters, world) {
    const { peers, lastVoters = peers } = state;
    Object.assign(state, { peers: peers.filter((peer) => lastVoters.includes(peer)) });
    mainPath.onElectionTimeout(state, world);
    Object.assign(state, { peers });
  },
};
