/** Does not step down if the cluster has a learner. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  onMembersCommitted(state, members, world) {
    if (members.learners.length === 0) reference.onMembersCommitted(state, members, world);
  },
};
