/** Takes no second snapshot while a follower is down, so the log of the leader grows without limit. */
import type { Snapshots } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,
  take(state) {
    const { role, snapshot } = state;
    const stored = role.kind === 'leader' ? Object.values(role.matchIndex) : [];
    return stored.some((index) => index < (snapshot?.lastIndex ?? 0)) ? null : reference.take(state);
  },
};
