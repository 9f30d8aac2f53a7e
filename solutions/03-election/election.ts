/**
 * 03 · Leader election (§5.1, §5.2, §5.4.1).
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing.
 */
import type { World } from '@weekend/protocol';
import {
  type Election,
  electionTimeout,
  lastIndex,
  lastTerm,
  type Raft,
  type RequestVote,
  type State,
} from '@weekend/raft';

// why: If a message has a newer term, the framework calls `onNewerTerm` first, so the handlers below see no newer term.
// why: When a handler makes this node the leader, the framework starts its heartbeats.
export const election: Election = {
  // step 1
  /** Step 1. §5.1. A message with a newer term arrived. Which role does this node have now, and which data must it save? */
  onNewerTerm(state, term, world) {
    // stub: update the role and the saved data of this node for the newer term
    // step 6
    const wasLeader = state.role.kind === 'leader';
    state.currentTerm = term;
    // why: A vote belongs to one term. If the node kept it, it could not choose another candidate in the new term.
    state.votedFor = null;
    // why: §5.1: a leader or candidate must step down, or it would act in a term whose votes it never received.
    state.role = { kind: 'follower', leader: null };
    // why: Figure 2: without the save, a restarted node would return to a term that is over.
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    // step 6
    // why: A leader has no running election timer. Without a new one, this node might never be a candidate again.
    // why: Other nodes keep their timer, or a candidate that cannot win could delay their elections forever.
    if (wasLeader) world.setTimer('election', electionTimeout.min, electionTimeout.max);
  },

  // step 2
  /** Step 2. §5.2, Figure 2 "Candidates". The election timer fired, because this node received no heartbeat for too long. */
  onElectionTimeout(state, world) {
    // stub: start an election
    // why: A leader receives no heartbeats. If its timer still ran, its own timeout would end its leadership.
    if (state.role.kind === 'leader') return;
    // why: §5.2: an election needs a new term, because the votes of the old term may be used up.
    state.currentTerm += 1;
    state.votedFor = state.me;
    // why: Figure 2: without the save, a restarted node would forget that it has voted for itself in this term.
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    state.role = { kind: 'candidate', votes: [state.me] };
    // why: §5.2: if no candidate wins, this node must try again. A random timeout makes another tie unlikely.
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
    for (const peer of state.peers)
      world.send(peer, {
        kind: 'RequestVote',
        term: state.currentTerm,
        candidateId: state.me,
        lastLogIndex: lastIndex(state.log),
        lastLogTerm: lastTerm(state.log),
      });
    // step 5
    // why: In a cluster of one node, no reply ever arrives. The node's own vote is already a majority.
    checkMajority(state, world);
  },

  // step 3
  /** Steps 3 and 4. Figure 2 "RequestVote RPC", receiver; §5.4.1. A candidate requests a vote. Grant it or refuse it. */
  onRequestVote(state, from, message, world) {
    // stub: decide whether the candidate gets the vote of this node, and reply
    const voteGranted = mayVote(state, from, message);
    if (voteGranted) {
      state.votedFor = from;
      // why: Figure 2: without the save, a restarted node could vote for a second candidate in this term.
      world.save({ votedFor: state.votedFor });
      // step 6
      // why: Figure 2: the new timeout gives the candidate time to win. A refused candidate must not delay this node.
      world.setTimer('election', electionTimeout.min, electionTimeout.max);
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },

  // step 5
  /** Step 5. §5.2. A reply to a RequestVote arrived. It can be late, or a repetition. */
  onRequestVoteReply(state, from, message, world) {
    // stub: count the votes, and become the leader with a majority
    // why: A reply can arrive after this node has won or given up. Only a candidate has a list of votes.
    if (state.role.kind !== 'candidate') return;
    // why: A refusal is no vote. Neither is a vote of an older term: in this term, its sender may choose another node.
    if (!message.voteGranted || message.term !== state.currentTerm) return;
    // why: The network can repeat a reply. If a vote counted twice, a minority could elect a leader.
    if (!state.role.votes.includes(from)) state.role.votes.push(from);
    checkMajority(state, world);
  },

  // step 6
  /** Step 6. §5.2. An AppendEntries message of `term` arrived. Its sender may be an outdated leader. */
  onLeaderHeard(state, leader, term, world) {
    // stub: follow the leader that sent the message, unless it is outdated
    // why: §5.1: the sender's term is over. Its heartbeats must not keep this node from electing a new leader.
    if (term < state.currentTerm) return;
    // why: §5.2: this term already has its leader, so a candidate gives up.
    state.role = { kind: 'follower', leader };
    // why: §5.2: without a new timeout, this node would start an election although the leader works.
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
  },
};

function mayVote(state: State, from: string, message: RequestVote): boolean {
  // why: §5.1: a request of an older term is outdated. It would use up this node's vote in the current term.
  if (message.term < state.currentTerm) return false;
  // why: §5.2: if a node voted for two candidates, both could win this term.
  // why: The same candidate gets the vote again, because the first reply may have been lost.
  if (state.votedFor !== null && state.votedFor !== from) return false;
  // step 4
  // why: §5.4.1: if the winner's log were missing committed entries, it would overwrite them on the other nodes.
  if (!isUpToDate(message, state)) return false;
  return true;
}

function isUpToDate(message: RequestVote, state: State): boolean {
  // why: §5.4.1: a log that ends in an older term can be missing committed entries, even if it is longer.
  if (message.lastLogTerm < lastTerm(state.log)) return false;
  // why: §5.4.1: a log that ends in a newer term is more up to date, even if it is shorter.
  // why: If voters refused such a log too, they could all refuse each other, and no candidate would win.
  if (message.lastLogTerm > lastTerm(state.log)) return true;
  // why: §5.4.1: if both logs end in the same term, the shorter log can be missing committed entries.
  return message.lastLogIndex >= lastIndex(state.log);
}

function checkMajority(state: State, world: World<Raft>): void {
  // why: Both callers are candidates, but the compiler needs this check before it allows `votes`.
  if (state.role.kind !== 'candidate') return;
  const nodes = state.peers.length + 1;
  // why: §5.2: two majorities share a node, which votes only once. If half were enough, two candidates could win.
  if (state.role.votes.length > nodes / 2) {
    state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
    // why: This line is optional, because a leader ignores its timeout.
    world.clearTimer('election');
  }
}
