/** Proposes each promotion only once. If another leader overwrites the entry, this node never promotes the learner. */
import type { Membership, State } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,

  onLearnerProgress(state: State & { promoted?: string }, learner, matchIndex, world, propose) {
    reference.onLearnerProgress(state, learner, matchIndex, world, (members) => {
      if (state.promoted === `${learner} ${members.version}`) return null;
      state.promoted = `${learner} ${members.version}`;
      return propose(members);
    });
  },
};
