/** A correct file after step 4. `npm run stubs` generates it. */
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
    return membersAt(state).members.learners;
  },

  onLearnerProgress(state, learner, matchIndex, _world, propose) {
    const { version, voters, learners } = membersAt(state).members;
    if (!canChange(state) || matchIndex < state.commitIndex) return;
    propose({ version: version + 1, voters: [...voters, learner], learners: learners.filter((n) => n !== learner) });
  },

  majorityIndex: () => notWritten('majorityIndex – find the last index that a majority of the voters stores'),
  onMembersCommitted: () => notWritten('onMembersCommitted – decide whether this node steps down'),
  canStartElection: () => notWritten('canStartElection – decide whether this node may start an election'),
  ignoresVoteRequest: () => notWritten('ignoresVoteRequest – decide whether to ignore a vote request'),
};

function canChange(state: State): boolean {
  if (termAt(state.log, state.commitIndex) !== state.currentTerm) return false;
  return state.role.kind === 'leader' && membersAt(state).index <= state.commitIndex;
}
