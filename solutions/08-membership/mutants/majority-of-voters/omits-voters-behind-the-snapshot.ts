/** Leaves out the voters that need the snapshot, so a minority counts as a majority (dissertation §4.1). */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  majorityIndex(state) {
    if (state.role.kind !== 'leader') return state.commitIndex;
    const { matchIndex } = state.role;
    const { voters } = membersAt(state).members;
    const stored = voters
      .map((voter) => (voter === state.me ? state.log.length : (matchIndex[voter] ?? 0)))
      .filter((index) => index >= (state.snapshot?.lastIndex ?? 0));
    return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;
  },
};
