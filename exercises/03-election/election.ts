/**
 * 03 · Leader election (§5.1, §5.2, §5.4.1). Read the task (README.md) first.
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns nothing. Replace
 * each `notWritten(…)` with your code; helper functions of your own are welcome below.
 */
import { notWritten, type World } from '@weekend/protocol';
import { type Election, electionTimeout, lastIndex, lastTerm, type Raft, type State } from '@weekend/raft';

export const election: Election = {
  /**
   * Step 1. §5.1. A message with a newer term arrived. Which role does this node have now, and which
   * data must it save?
   */
  onNewerTerm(state, term, world) {
    notWritten('onNewerTerm – update the role and the saved data of this node for the newer term');
  },

  /**
   * Step 2. §5.2, Figure 2 "Candidates". The election timer fired, because this node received no
   * heartbeat for too long.
   */
  onElectionTimeout(state, world) {
    notWritten('onElectionTimeout – start an election');
  },

  /**
   * Steps 3 and 4. Figure 2 "RequestVote RPC", receiver; §5.4.1. A candidate requests a vote. Grant it
   * or refuse it.
   */
  onRequestVote(state, from, message, world) {
    notWritten('onRequestVote – decide whether the candidate gets the vote of this node, and reply');
  },

  /** Step 5. §5.2. A reply to a RequestVote arrived. It can be late, or a repetition. */
  onRequestVoteReply(state, from, message, world) {
    notWritten('onRequestVoteReply – count the votes, and become the leader with a majority');
  },

  /** Step 6. §5.2. An AppendEntries message of `term` arrived. Its sender may be an outdated leader. */
  onLeaderHeard(state, leader, term, world) {
    notWritten('onLeaderHeard – follow the leader that sent the message, unless it is outdated');
  },
};
