/** A correct file after step 6. `npm run stubs` generates it. */
import type { World } from '@weekend/protocol';
import { type Election, electionTimeout, lastIndex, lastTerm, type Raft, type State } from '@weekend/raft';

export const election: Election = {
  onNewerTerm(state, term, world) {
    if (state.role.kind === 'leader') world.setTimer('election', electionTimeout.min, electionTimeout.max);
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
    checkMajority(state, world);
  },

  onRequestVote(state, from, message, world) {
    let voteGranted = true;
    if (message.term < state.currentTerm) voteGranted = false;
    if (state.votedFor !== null && state.votedFor !== from) voteGranted = false;
    if (message.lastLogTerm < lastTerm(state.log)) voteGranted = false;
    if (message.lastLogTerm === lastTerm(state.log) && message.lastLogIndex < lastIndex(state.log)) voteGranted = false;
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: state.votedFor });
      world.setTimer('election', electionTimeout.min, electionTimeout.max);
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },

  onRequestVoteReply(state, from, message, world) {
    if (state.role.kind !== 'candidate') return;
    if (!message.voteGranted || message.term !== state.currentTerm) return;
    if (!state.role.votes.includes(from)) state.role.votes.push(from);
    checkMajority(state, world);
  },

  onLeaderHeard(state, leader, term, world) {
    if (term < state.currentTerm) return;
    state.role = { kind: 'follower', leader };
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
  },
};

function checkMajority(state: State, _world: World<Raft>): void {
  if (state.role.kind !== 'candidate') return;
  const nodes = state.peers.length + 1;
  if (state.role.votes.length > nodes / 2) state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
}
