/** Relies on the task: `majorityIndex` and `logReceivers` are called only on a leader. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../membership.ts';

export const membership: Membership = {
  ...reference,

  majorityIndex: (state) => (state.role.kind === 'leader' ? reference.majorityIndex(state) : 0),
  logReceivers: (state) => (state.role.kind === 'leader' ? reference.logReceivers(state) : []),
};
