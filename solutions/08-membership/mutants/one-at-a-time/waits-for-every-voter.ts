/** Waits until every voter stores the latest configuration, so a failed voter cannot be replaced. */
import { type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  onChangeMembers(state, ...rest) {
    const { role, peers } = state;
    if (role.kind === 'leader' && peers.every((peer) => (role.matchIndex[peer] ?? 0) >= membersAt(state).index))
      reference.onChangeMembers(state, ...rest);
  },
};
