/** Short and correct changes of the members, for suites that grade another stage. */
import {
  electionTimeout,
  formerMembers,
  lastIndex,
  type Membership,
  membersAt,
  type State,
  termAt,
} from '@weekend/raft';

export const plainMembership: Membership = {
  members(state) {
    return membersAt(state).members;
  },

  onChangeMembers(state, _from, message, _world, propose) {
    const { version, voters, learners } = membersAt(state).members;
    if (!canChange(state) || message.version !== version) return;
    const isMember = [...voters, ...learners].includes(message.node);
    if (message.change === 'add' && !isMember)
      propose({ version: version + 1, voters, learners: [...learners, message.node] });
    const isOther = (node: string) => node !== message.node;
    if (message.change === 'remove' && isMember && voters.some(isOther))
      propose({ version: version + 1, voters: voters.filter(isOther), learners: learners.filter(isOther) });
  },

  logReceivers(state) {
    return [...membersAt(state).members.learners, ...formerMembers(state)];
  },

  onLearnerProgress(state, learner, matchIndex, _world, propose) {
    const { version, voters, learners } = membersAt(state).members;
    if (!canChange(state) || matchIndex < state.commitIndex) return;
    propose({ version: version + 1, voters: [...voters, learner], learners: learners.filter((n) => n !== learner) });
  },

  majorityIndex(state) {
    if (state.role.kind !== 'leader') return state.commitIndex;
    const { matchIndex } = state.role;
    const { voters } = membersAt(state).members;
    const stored = voters.map((voter) => (voter === state.me ? lastIndex(state.log) : (matchIndex[voter] ?? 0)));
    return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;
  },

  onMembersCommitted(state, members) {
    if (state.role.kind === 'leader' && !members.voters.includes(state.me))
      state.role = { kind: 'follower', leader: null };
  },

  canStartElection(state) {
    const { index, members } = membersAt(state);
    if (members.voters.includes(state.me)) return true;
    return index > state.commitIndex && membersAt(state, index - 1).members.voters.includes(state.me);
  },

  ignoresVoteRequest(state, _from, _message, world) {
    if (state.role.kind === 'leader') return true;
    return state.lastContact !== null && world.now - state.lastContact < electionTimeout.min;
  },
};

function canChange(state: State): boolean {
  if (termAt(state.log, state.commitIndex) !== state.currentTerm) return false;
  return state.role.kind === 'leader' && membersAt(state).index <= state.commitIndex;
}
