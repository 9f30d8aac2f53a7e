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

export const election: Election = {
  /** Step 1. §5.1. A message with a newer term arrived. Which role does this node have now, and which data must it save? */
  onNewerTerm(state, term, world) {
    // stub: update the role and the saved data of this node for the newer term
    const wasLeader = state.role.kind === 'leader';
    state.currentTerm = term;
    state.votedFor = null;
    state.role = { kind: 'follower', leader: null };
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    // Only a leader has no running election timer. On other nodes, a newer term alone must not restart the timer.
    if (wasLeader) restartElectionTimer(world);
  },

  /** Step 2. §5.2, Figure 2 "Candidates". The election timer fired, because this node received no heartbeat for too long. */
  onElectionTimeout(state, world) {
    // stub: start an election
    if (state.role.kind === 'leader') return;
    state.currentTerm += 1;
    state.votedFor = state.me;
    state.role = { kind: 'candidate', votes: [state.me] };
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    restartElectionTimer(world);
    for (const peer of state.peers)
      world.send(peer, {
        kind: 'RequestVote',
        term: state.currentTerm,
        candidateId: state.me,
        lastLogIndex: lastIndex(state.log),
        lastLogTerm: lastTerm(state.log),
      });
    leadIfElected(state, world);
  },

  /** Steps 3 and 4. Figure 2 "RequestVote RPC", receiver; §5.4.1. A candidate requests a vote. Grant it or refuse it. */
  onRequestVote(state, from, message, world) {
    // stub: decide whether the candidate gets the vote of this node, and reply
    const isCurrentTerm = message.term === state.currentTerm;
    const free = state.votedFor === null || state.votedFor === from;
    const voteGranted = isCurrentTerm && free && isUpToDate(message, state);
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: state.votedFor });
      restartElectionTimer(world);
    }
    world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });
  },

  /** Step 5. §5.2. A reply to a RequestVote arrived. It can be late, or a repetition. */
  onRequestVoteReply(state, from, message, world) {
    // stub: count the votes, and become the leader with a majority
    // §5.1: a reply to an older request says nothing about this term.
    if (state.role.kind !== 'candidate' || message.term !== state.currentTerm || !message.voteGranted) return;
    if (!state.role.votes.includes(from)) state.role.votes.push(from);
    leadIfElected(state, world);
  },

  /** Step 6. §5.2. An AppendEntries message of `term` arrived. Its sender may be an outdated leader. */
  onLeaderHeard(state, leader, term, world) {
    // stub: follow the leader that sent the message, unless it is outdated
    if (term < state.currentTerm) return;
    state.role = { kind: 'follower', leader };
    restartElectionTimer(world);
  },
};

/** §5.4.1: the log with the later last term is more up to date. If the terms are equal, the longer log is. */
function isUpToDate(candidate: RequestVote, voter: State): boolean {
  const laterTerm = candidate.lastLogTerm > lastTerm(voter.log);
  const sameTerm = candidate.lastLogTerm === lastTerm(voter.log);
  return laterTerm || (sameTerm && candidate.lastLogIndex >= lastIndex(voter.log));
}

/** §5.2: a majority of the whole cluster, including the candidate's own vote. */
function leadIfElected(state: State, world: World<Raft>): void {
  if (state.role.kind !== 'candidate') return;
  const clusterSize = state.peers.length + 1;
  if (state.role.votes.length <= clusterSize / 2) return;
  state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
  world.clearTimer('election');
}

/** §5.2: a new random timeout each time, so that candidates do not split the votes again and again. */
function restartElectionTimer(world: World<Raft>): void {
  world.setTimer('election', electionTimeout.min, electionTimeout.max);
}
