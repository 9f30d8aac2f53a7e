/** A correct file after step 1. `npm run stubs` generates it. */
import { notWritten } from '@weekend/protocol';
import {
  electionTimeout,
  formerMembers,
  lastIndex,
  type Membership,
  membersAt,
  type State,
  termAt,
} from '@weekend/raft';

// After every handler, the framework sets `state.peers` from `members`, so stages 03 and 04 see only the voters.
// `propose` appends a configuration to the log, and the framework also sends the log to the `logReceivers`.
export const membership: Membership = {
  members(state) {
    // Ongaro's dissertation, §4.1: a node uses its latest configuration, even before the commit.
    // The leader does not know which nodes have learned of a commit, but it knows which ones store the entry.
    return membersAt(state).members;
  },

  onChangeMembers: () =>
    notWritten('onChangeMembers – decide whether the leader accepts a change, and propose the new configuration'),
  logReceivers: () => notWritten('logReceivers – list the nodes that need the log although they are not voters'),
  onLearnerProgress: () => notWritten('onLearnerProgress – make a learner a voter when it has caught up'),
  majorityIndex: () => notWritten('majorityIndex – find the last index that a majority of the voters stores'),
  onMembersCommitted: () => notWritten('onMembersCommitted – decide whether this node steps down'),
  canStartElection: () => notWritten('canStartElection – decide whether this node may start an election'),
  ignoresVoteRequest: () => notWritten('ignoresVoteRequest – decide whether to ignore a vote request'),
};
