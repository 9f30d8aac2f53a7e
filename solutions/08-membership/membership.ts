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

export const membership: Membership = {
  /** §4.1. Return the cluster's members according to this log. Called after every handler. */
  members(state) {
    // stub: find the latest configuration in the log
    return membersAt(state).members;
  },

  /** §4.1. A client requests a change, perhaps late or twice. `propose` appends a new configuration to the log. */
  onChangeMembers(state, _from, message, _world, propose) {
    // stub: decide whether the leader accepts a change, and propose the new configuration
    const { change, node, version: read } = message;
    const { version, voters, learners } = membersAt(state).members;
    if (!canChange(state) || read !== version) return;
    const isMember = voters.includes(node) || learners.includes(node);
    const others = { voters: without(voters, node), learners: without(learners, node) };
    if (change === 'add' && !isMember) propose({ version: version + 1, voters, learners: [...learners, node] });
    if (change === 'remove' && isMember && others.voters.length > 0) propose({ version: version + 1, ...others });
  },

  /** §4.1, §4.2.1. Return the nodes to which this leader sends its log although they are not voters. */
  logReceivers(state) {
    // stub: list the nodes that need the log although they are not voters
    return [...membersAt(state).members.learners, ...formerMembers(state)];
  },

  /** §4.2.1. A learner stores the log up to `matchIndex`. Make it a voter when it has caught up. */
  onLearnerProgress(state, learner, matchIndex, _world, propose) {
    // stub: make a learner a voter when it has caught up
    const { version, voters, learners } = membersAt(state).members;
    if (!canChange(state) || matchIndex < state.commitIndex) return;
    propose({ version: version + 1, voters: [...voters, learner], learners: without(learners, learner) });
  },

  /** §4.1. Return the last index that a majority of the voters stores. No new commit may go further. */
  majorityIndex(state) {
    // stub: find the last index that a majority of the voters stores
    const { me, role } = state;
    if (role.kind !== 'leader') return state.commitIndex;
    const { voters } = membersAt(state).members;
    const stored = voters.map((voter) => (voter === me ? lastIndex(state.log) : (role.matchIndex[voter] ?? 0)));
    return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;
  },

  /** §4.2.2. The entry with these members is committed. This node can have any role. */
  onMembersCommitted(state, members, _world) {
    // stub: decide whether this node steps down
    if (state.role.kind !== 'leader' || members.voters.includes(state.me)) return;
    // After a restart, a node also applies the configurations from before it became a voter.
    if (members.version !== membersAt(state).members.version) return;
    state.role = { kind: 'follower', leader: null };
  },

  /** §4.2.2. The election timer fired. Return whether this node may start an election. */
  canStartElection(state) {
    // stub: decide whether this node may start an election
    const { index, members } = membersAt(state);
    if (members.voters.includes(state.me)) return true;
    // Until its removal is committed, the cluster may still need this node.
    return index > state.commitIndex && membersAt(state, index - 1).members.voters.includes(state.me);
  },

  /** §4.2.3. Return whether to ignore this vote request, including its term. */
  ignoresVoteRequest(state, _from, _message, world) {
    // stub: decide whether to ignore a vote request
    const { role, lastContact } = state;
    return role.kind === 'leader' || (lastContact !== null && world.now - lastContact < electionTimeout.min);
  },
};

/**
 * Returns whether this leader can change the members: the previous change (§4.1) and an entry of the leader's own term
 * (correction of 2015) must be committed.
 */
const canChange = (state: State): boolean =>
  state.role.kind === 'leader' &&
  membersAt(state).index <= state.commitIndex &&
  termAt(state.log, state.commitIndex) === state.currentTerm;

const without = (nodes: readonly string[], node: string): string[] => nodes.filter((each) => each !== node);
