/** Promotes a learner that stores 90% of the committed entries, and only while all entries are committed. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../membership.ts';

export const membership: Membership = {
  ...reference,
  onLearnerProgress(state, learner, matchIndex, world, propose) {
    const { commitIndex, log } = state;
    if (commitIndex === log.length && matchIndex >= 0.9 * commitIndex)
      reference.onLearnerProgress(state, learner, commitIndex, world, propose);
  },
};
