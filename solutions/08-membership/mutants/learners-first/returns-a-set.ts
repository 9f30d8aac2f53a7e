/** Returns the receivers of the log as a `Set`. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  logReceivers: (state) => new Set(reference.logReceivers(state)) as never,
};
