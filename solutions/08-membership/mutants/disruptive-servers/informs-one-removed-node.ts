/** Sends the log to only one removed node, which may never reply. */
import { formerMembers, type Membership, membersAt } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  logReceivers: (state) => [...membersAt(state).members.learners, ...formerMembers(state).slice(0, 1)],
};
