/** The shortest correct election, for suites that grade another stage and need a leader. It has no optional parts. */

import type { World } from '@weekend/protocol';
import { type Election, electionTimeout, type Raft, type State } from '@weekend/raft';
import { endOf, isUpToDate, requestVote } from './messages.ts';

export const plainElection: Election = {
  onNewerTerm(state, term, world) {
    if (state.role.kind === 'leader') restartTimer(world);
    state.currentTerm = term;
    state.votedFor = null;
    state.role = { kind: 'follower', leader: null };
    world.save({ currentTerm: term, votedFor: null });
  },

  onElectionTimeout(state, world) {
    const { me, log } = state;
    state.currentTerm += 1;
    state.votedFor = me;
    state.role = { kind: 'candidate', votes: [me] };
    world.save({ currentTerm: state.currentTerm, votedFor: me });
    restartTimer(world);
    for (const peer of state.peers) world.send(peer, requestVote(state.currentTerm, me, endOf(log)));
    leadWithMajority(state, world);
  },

  onRequestVote(state, from, request, world) {
    const free = state.votedFor === null || state.votedFor === from;
    const voteGranted = request.term === state.currentTerm && free && isUpToDate(request, endOf(state.log));
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: from });
      restartTimer(world);
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },

  onRequestVoteReply(state, from, { term, voteGranted }, world) {
    if (state.role.kind !== 'candidate' || term !== state.currentTerm || !voteGranted) return;
    if (!state.role.votes.includes(from)) state.role.votes.push(from);
    leadWithMajority(state, world);
  },

  onLeaderHeard(state, leader, term, world) {
    if (term < state.currentTerm) return;
    state.role = { kind: 'follower', leader };
    restartTimer(world);
  },
};

function leadWithMajority(state: State, world: World<Raft>): void {
  if (state.role.kind !== 'candidate' || state.role.votes.length <= (state.peers.length + 1) / 2) return;
  state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  world.clearTimer('election');
}

function restartTimer(world: World<Raft>): void {
  world.setTimer('election', electionTimeout.min, electionTimeout.max);
}
