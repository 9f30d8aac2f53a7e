/**
 * 08 · Membership changes (§6; dissertation, chapter 4).
 *
 * Each handler changes `state` directly, uses `world` for everything else, and returns what its comment says.
 */
import {
  electionTimeout,
  formerMembers,
  lastIndex,
  type Membership,
  membersAt,
  type State,
  termAt,
} from '@weekend/raft';

// why: After every handler, the framework sets `state.peers` from `members`, so stages 03 and 04 see only the voters.
// why: `propose` appends a configuration to the log, and the framework also sends the log to the `logReceivers`.
export const membership: Membership = {
  // step 1
  /** §4.1. Return the cluster's members according to this log. Called after every handler. */
  members(state) {
    // stub: find the latest configuration in the log
    // why: Ongaro's dissertation, §4.1: a node uses its latest configuration, even before the commit.
    // why: The leader does not know which nodes have learned of a commit, but it knows which ones store the entry.
    return membersAt(state).members;
  },

  // step 2
  /** §4.1. A client requests a change, perhaps late or twice. `propose` appends a new configuration to the log. */
  onChangeMembers(state, _from, message, _world, propose) {
    // stub: decide whether the leader accepts a change, and propose the new configuration
    const { version, voters, learners } = membersAt(state).members;
    // why: Without the version, a late copy of a request could bring back a node that was removed since.
    if (!canChange(state) || message.version !== version) return;
    const isMember = voters.includes(message.node) || learners.includes(message.node);
    // why: §4.2.1: a new node begins as a learner. As a voter with an empty log, it could hold up commits.
    if (message.change === 'add' && !isMember)
      propose({ version: version + 1, voters, learners: [...learners, message.node] });
    const isOther = (node: string) => node !== message.node;
    // why: The last voter must stay. Without it, no node could commit or be elected.
    if (message.change === 'remove' && isMember && voters.some(isOther))
      propose({ version: version + 1, voters: voters.filter(isOther), learners: learners.filter(isOther) });
  },

  // step 4
  /** §4.1, §4.2.1. Return the nodes to which this leader sends its log although they are not voters. */
  logReceivers(state) {
    // stub: list the nodes that need the log although they are not voters
    // step 4 to 6 only: return membersAt(state).members.learners;
    // step 7
    // why: A removed node that never learns of its removal keeps starting elections.
    return [...membersAt(state).members.learners, ...formerMembers(state)];
  },

  // step 4
  /** §4.2.1. A learner stores the log up to `matchIndex`. Make it a voter when it has caught up. */
  onLearnerProgress(state, learner, matchIndex, _world, propose) {
    // stub: make a learner a voter when it has caught up
    const { version, voters, learners } = membersAt(state).members;
    // why: §4.2.1: a learner becomes a voter only when it has caught up, so that commits need not wait for it.
    if (!canChange(state) || matchIndex < state.commitIndex) return;
    const otherLearners = learners.filter((node) => node !== learner);
    propose({ version: version + 1, voters: [...voters, learner], learners: otherLearners });
  },

  // step 5
  /** §4.1. Return the last index that a majority of the voters stores. No new commit may go further. */
  majorityIndex(state) {
    // stub: find the last index that a majority of the voters stores
    if (state.role.kind !== 'leader') return state.commitIndex;
    const { matchIndex } = state.role;
    const { voters } = membersAt(state).members;
    // why: §4.2.2: only voters elect the next leader, so the copies of learners and of a removed leader do not count.
    const stored = voters.map((voter) => (voter === state.me ? lastIndex(state.log) : (matchIndex[voter] ?? 0)));
    return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;
  },

  // step 6
  /** §4.2.2. The entry with these members is committed. This node can have any role. */
  onMembersCommitted(state, members, _world) {
    // stub: decide whether this node steps down
    // why: After a restart, a node applies the configurations from before it became a voter. They must not remove it.
    // why: This check is optional, because the framework skips those configurations too.
    if (members.version !== membersAt(state).members.version) return;
    // why: §4.2.2: a removed leader steps down after the commit, or its heartbeats would prevent the next election.
    if (state.role.kind === 'leader' && !members.voters.includes(state.me))
      state.role = { kind: 'follower', leader: null };
  },

  // step 6
  /** §4.2.2. The election timer fired. Return whether this node may start an election. */
  canStartElection(state) {
    // stub: decide whether this node may start an election
    const { index, members } = membersAt(state);
    if (members.voters.includes(state.me)) return true;
    // why: §4.2.2: until its removal is committed, this node may be the only one whose log can win an election.
    return index > state.commitIndex && membersAt(state, index - 1).members.voters.includes(state.me);
  },

  // step 7
  /** §4.2.3. Return whether to ignore this vote request, including its term. */
  ignoresVoteRequest(state, _from, _message, world) {
    // stub: decide whether to ignore a vote request
    // why: §4.2.3: while a leader works, the higher term of a removed node must not make that leader step down.
    if (state.role.kind === 'leader') return true;
    return state.lastContact !== null && world.now - state.lastContact < electionTimeout.min;
  },
};

function canChange(state: State): boolean {
  if (state.role.kind !== 'leader') return false;
  // why: §4.1: after one change, an old and a new majority share a node. After two at once, they may not.
  if (membersAt(state).index > state.commitIndex) return false;
  // step 3
  // why: Ongaro's correction of 2015: an earlier leader may have begun a change that this node never received.
  // why: After a commit in this term, a node with that unfinished change can no longer win an election.
  if (termAt(state.log, state.commitIndex) !== state.currentTerm) return false;
  return true;
}
