/** Makes a learner a voter when it stores the snapshot, even if many committed entries follow. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  onLearnerProgress(state, learner, matchIndex, ...rest) {
    if (matchIndex >= (state.snapshot?.lastIndex ?? state.commitIndex))
      reference.onLearnerProgress(state, learner, state.commitIndex, ...rest);
  },
};
