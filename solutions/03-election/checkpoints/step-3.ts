/** A correct file after step 3. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import { type Election, electionTimeout, lastIndex, lastTerm, type Raft, type State } from '@weekend/raft';

export const election: Election = {
  onNewerTerm(state, term, world) {
    state.currentTerm = term;
    state.votedFor = null;
    state.role = { kind: 'follower', leader: null };
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
  },

  onElectionTimeout(state, world) {
    if (state.role.kind === 'leader') return;
    state.currentTerm += 1;
    state.votedFor = state.me;
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    state.role = { kind: 'candidate', votes: [state.me] };
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
    for (const peer of state.peers)
      world.send(peer, {
        kind: 'RequestVote',
        term: state.currentTerm,
        candidateId: state.me,
        lastLogIndex: lastIndex(state.log),
        lastLogTerm: lastTerm(state.log),
      });
  },

  onRequestVote(state, from, message, world) {
    let voteGranted = true;
    if (message.term < state.currentTerm) voteGranted = false;
    if (state.votedFor !== null && state.votedFor !== from) voteGranted = false;
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: state.votedFor });
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },

  onRequestVoteReply: () => notWritten('onRequestVoteReply – count the votes, and become the leader with a majority'),
  onLeaderHeard: () => notWritten('onLeaderHeard – follow the leader that sent the message, unless it is outdated'),
};
