/** Calculates the version from the configurations in its log. A snapshot removes some of them. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  onLearnerProgress: (state, learner, matchIndex, world, propose) =>
    reference.onLearnerProgress(state, learner, matchIndex, world, (members) =>
      propose({ ...members, version: state.configurations.length }),
    ),
};
