/** A correct file after step 1. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import {
  type Election,
  electionTimeout,
  lastIndex,
  lastTerm,
  type Raft,
  type RequestVote,
  type State,
} from '@weekend/raft';

// If a message has a newer term, the framework calls `onNewerTerm` first, so the handlers below see no newer term.
// When a handler makes this node the leader, the framework starts its heartbeats.
export const election: Election = {
  onNewerTerm(state, term, world) {
    state.currentTerm = term;
    // A vote belongs to one term. If the node kept it, it could not choose another candidate in the new term.
    state.votedFor = null;
    // §5.1: a leader or candidate must step down, or it would act in a term whose votes it never received.
    state.role = { kind: 'follower', leader: null };
    // Figure 2: without the save, a restarted node would return to a term that is over.
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
  },

  onElectionTimeout: () => notWritten('onElectionTimeout – start an election'),
  onRequestVote: () => notWritten('onRequestVote – decide whether the candidate gets the vote of this node, and reply'),
  onRequestVoteReply: () => notWritten('onRequestVoteReply – count the votes, and become the leader with a majority'),
  onLeaderHeard: () => notWritten('onLeaderHeard – follow the leader that sent the message, unless it is outdated'),
};
