/**
 * 08 · Membership changes (§6; dissertation, chapter 4). Read the task (README.md) first.
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns what its comment
 * says. Replace each `notWritten(…)` with your code; helper functions of your own are welcome below.
 */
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

export const membership: Membership = {
  /** §4.1. Return the cluster's members according to this log. Called after every handler. */
  members(state) {
    notWritten('members – find the latest configuration in the log');
  },

  /**
   * §4.1. A client requests a change, perhaps late or twice. `propose` appends a new configuration to
   * the log.
   */
  onChangeMembers(state, from, message, world, propose) {
    notWritten('onChangeMembers – decide whether the leader accepts a change, and propose the new configuration');
  },

  /** §4.1, §4.2.1. Return the nodes to which this leader sends its log although they are not voters. */
  logReceivers(state) {
    notWritten('logReceivers – list the nodes that need the log although they are not voters');
  },

  /** §4.2.1. A learner stores the log up to `matchIndex`. Make it a voter when it has caught up. */
  onLearnerProgress(state, learner, matchIndex, world, propose) {
    notWritten('onLearnerProgress – make a learner a voter when it has caught up');
  },

  /** §4.1. Return the last index that a majority of the voters stores. No new commit may go further. */
  majorityIndex(state) {
    notWritten('majorityIndex – find the last index that a majority of the voters stores');
  },

  /** §4.2.2. The entry with these members is committed. This node can have any role. */
  onMembersCommitted(state, members, world) {
    notWritten('onMembersCommitted – decide whether this node steps down');
  },

  /** §4.2.2. The election timer fired. Return whether this node may start an election. */
  canStartElection(state) {
    notWritten('canStartElection – decide whether this node may start an election');
  },

  /** §4.2.3. Return whether to ignore this vote request, including its term. */
  ignoresVoteRequest(state, from, message, world) {
    notWritten('ignoresVoteRequest – decide whether to ignore a vote request');
  },
};
