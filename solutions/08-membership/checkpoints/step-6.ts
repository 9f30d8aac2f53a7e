/** A correct file after step 6. `npm run stubs` generates it. */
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

  onChangeMembers(state, _from, message, _world, propose) {
    const { version, voters, learners } = membersAt(state).members;
    // Without the version, a late copy of a request could bring back a node that was removed since.
    if (!canChange(state) || message.version !== version) return;
    const isMember = voters.includes(message.node) || learners.includes(message.node);
    // §4.2.1: a new node begins as a learner. As a voter with an empty log, it could hold up commits.
    if (message.change === 'add' && !isMember)
      propose({ version: version + 1, voters, learners: [...learners, message.node] });
    const isOther = (node: string) => node !== message.node;
    // The last voter must stay. Without it, no node could commit or be elected.
    if (message.change === 'remove' && isMember && voters.some(isOther))
      propose({ version: version + 1, voters: voters.filter(isOther), learners: learners.filter(isOther) });
  },

  logReceivers(state) {
    return membersAt(state).members.learners;
  },

  onLearnerProgress(state, learner, matchIndex, _world, propose) {
    const { version, voters, learners } = membersAt(state).members;
    // §4.2.1: a learner becomes a voter only when it has caught up, so that commits need not wait for it.
    if (!canChange(state) || matchIndex < state.commitIndex) return;
    const otherLearners = learners.filter((node) => node !== learner);
    propose({ version: version + 1, voters: [...voters, learner], learners: otherLearners });
  },

  majorityIndex(state) {
    if (state.role.kind !== 'leader') return state.commitIndex;
    const { matchIndex } = state.role;
    const { voters } = membersAt(state).members;
    // §4.2.2: only voters elect the next leader, so the copies of learners and of a removed leader do not count.
    const stored = voters.map((voter) => (voter === state.me ? lastIndex(state.log) : (matchIndex[voter] ?? 0)));
    return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;
  },

  onMembersCommitted(state, members, _world) {
    // After a restart, a node applies the configurations from before it became a voter. They must not remove it.
    // This check is optional, because the framework skips those configurations too.
    if (members.version !== membersAt(state).members.version) return;
    // §4.2.2: a removed leader steps down after the commit, or its heartbeats would prevent the next election.
    if (state.role.kind === 'leader' && !members.voters.includes(state.me))
      state.role = { kind: 'follower', leader: null };
  },

  canStartElection(state) {
    const { index, members } = membersAt(state);
    if (members.voters.includes(state.me)) return true;
    // §4.2.2: until its removal is committed, this node may be the only one whose log can win an election.
    return index > state.commitIndex && membersAt(state, index - 1).members.voters.includes(state.me);
  },

  ignoresVoteRequest: () => notWritten('ignoresVoteRequest – decide whether to ignore a vote request'),
};

function canChange(state: State): boolean {
  if (state.role.kind !== 'leader') return false;
  // §4.1: after one change, an old and a new majority share a node. After two at once, they may not.
  if (membersAt(state).index > state.commitIndex) return false;
  // Ongaro's correction of 2015: an earlier leader may have begun a change that this node never received.
  // After a commit in this term, a node with that unfinished change can no longer win an election.
  if (termAt(state.log, state.commitIndex) !== state.currentTerm) return false;
  return true;
}
