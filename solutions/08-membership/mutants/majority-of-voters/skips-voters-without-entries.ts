/** Does not count the voters whose `matchIndex` is 0. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  majorityIndex(state) {
    const { me, log, role } = state;
    if (role.kind !== 'leader') return 0;
    const stored = membersAt(state).members.voters.flatMap((voter) =>
      voter === me ? log.length : role.matchIndex[voter] || [],
    );
    return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;
  },
};
