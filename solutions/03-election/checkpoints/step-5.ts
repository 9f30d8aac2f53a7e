/** A correct file after step 5. `npm run stubs` generates it. */

import type { World } from '@weekend/protocol';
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

  onElectionTimeout(state, world) {
    // A leader receives no heartbeats. If its timer still ran, its own timeout would end its leadership.
    if (state.role.kind === 'leader') return;
    // §5.2: an election needs a new term, because the votes of the old term may be used up.
    state.currentTerm += 1;
    state.votedFor = state.me;
    // Figure 2: without the save, a restarted node would forget that it has voted for itself in this term.
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    state.role = { kind: 'candidate', votes: [state.me] };
    // §5.2: if no candidate wins, this node must try again. A random timeout makes another tie unlikely.
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
    for (const peer of state.peers)
      world.send(peer, {
        kind: 'RequestVote',
        term: state.currentTerm,
        candidateId: state.me,
        lastLogIndex: lastIndex(state.log),
        lastLogTerm: lastTerm(state.log),
      });
    // In a cluster of one node, no reply ever arrives. The node's own vote is already a majority.
    checkMajority(state, world);
  },

  onRequestVote(state, from, message, world) {
    const voteGranted = mayVote(state, from, message);
    if (voteGranted) {
      state.votedFor = from;
      // Figure 2: without the save, a restarted node could vote for a second candidate in this term.
      world.save({ votedFor: state.votedFor });
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },

  onRequestVoteReply(state, from, message, world) {
    // A reply can arrive after this node has won or given up. Only a candidate has a list of votes.
    if (state.role.kind !== 'candidate') return;
    // A refusal is no vote. Neither is a vote of an older term: in this term, its sender may choose another node.
    if (!message.voteGranted || message.term !== state.currentTerm) return;
    // The network can repeat a reply. If a vote counted twice, a minority could elect a leader.
    if (!state.role.votes.includes(from)) state.role.votes.push(from);
    checkMajority(state, world);
  },

  onLeaderHeard: () => notWritten('onLeaderHeard – follow the leader that sent the message, unless it is outdated'),
};

function mayVote(state: State, from: string, message: RequestVote): boolean {
  // §5.1: a request of an older term is outdated. It would use up this node's vote in the current term.
  if (message.term < state.currentTerm) return false;
  // §5.2: if a node voted for two candidates, both could win this term.
  // The same candidate gets the vote again, because the first reply may have been lost.
  if (state.votedFor !== null && state.votedFor !== from) return false;
  // §5.4.1: if the winner's log were missing committed entries, it would overwrite them on the other nodes.
  if (!isUpToDate(message, state)) return false;
  return true;
}

function isUpToDate(message: RequestVote, state: State): boolean {
  // §5.4.1: a log that ends in an older term can be missing committed entries, even if it is longer.
  if (message.lastLogTerm < lastTerm(state.log)) return false;
  // §5.4.1: a log that ends in a newer term is more up to date, even if it is shorter.
  // If voters refused such a log too, they could all refuse each other, and no candidate would win.
  if (message.lastLogTerm > lastTerm(state.log)) return true;
  // §5.4.1: if both logs end in the same term, the shorter log can be missing committed entries.
  return message.lastLogIndex >= lastIndex(state.log);
}

function checkMajority(state: State, world: World<Raft>): void {
  // Both callers are candidates, but the compiler needs this check before it allows `votes`.
  if (state.role.kind !== 'candidate') return;
  const nodes = state.peers.length + 1;
  // §5.2: two majorities share a node, which votes only once. If half were enough, two candidates could win.
  if (state.role.votes.length > nodes / 2) {
    state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
    // This line is optional, because a leader ignores its timeout.
    world.clearTimer('election');
  }
}
