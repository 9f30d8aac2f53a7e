/** Sends no heartbeats to a learner that has the whole log, so a delayed promotion waits for the next write. */
import type { Membership } from '@weekend/raft';
import { membership as reference } from '../../membership.ts';

export const membership: Membership = {
  ...reference,
  logReceivers: (state) =>
    reference.logReceivers(state).filter((node) => {
      const role = state.receivers?.[node]?.role;
      return role?.kind !== 'leader' || role.matchIndex[node] !== state.log.length;
    }),
};
