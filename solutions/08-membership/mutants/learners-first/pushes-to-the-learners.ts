/** Adds the former members to the list `learners` of the log's entry, instead of to a copy. */
import { formerMembers, type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  logReceivers(state) {
    const receivers = membersAt(state).members.learners as string[];
    receivers.push(...formerMembers(state));
    return receivers;
  },
};
