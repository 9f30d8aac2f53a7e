/** A correct file after step 2. `npm run stubs` generates it. */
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

  logReceivers: () => notWritten('logReceivers – list the nodes that need the log although they are not voters'),
  onLearnerProgress: () => notWritten('onLearnerProgress – make a learner a voter when it has caught up'),
  majorityIndex: () => notWritten('majorityIndex – find the last index that a majority of the voters stores'),
  onMembersCommitted: () => notWritten('onMembersCommitted – decide whether this node steps down'),
  canStartElection: () => notWritten('canStartElection – decide whether this node may start an election'),
  ignoresVoteRequest: () => notWritten('ignoresVoteRequest – decide whether to ignore a vote request'),
};

function canChange(state: State): boolean {
  return state.role.kind === 'leader' && membersAt(state).index <= state.commitIndex;
}
