/** Sends its log to every node that has ever been a member. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  logReceivers: ({ configurations }) => [
    ...new Set(configurations.flatMap(({ members }) => [...members.voters, ...members.learners])),
  ],
};
