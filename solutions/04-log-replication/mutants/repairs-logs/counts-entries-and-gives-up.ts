/** Sends nothing to a follower that misses over 1,000 entries. Its counter in `onCommand` must not make the test shorter. */
import type { Replication } from '@weekend/raft';
import { logReplication as base } from '../../variants/counts-its-entries.ts';

export const logReplication: Replication = {
  ...base,

  sendEntries(state, peer, world) {
    if (state.role.kind === 'leader' && state.log.length - (state.role.nextIndex[peer] ?? 1) < 1_000)
      base.sendEntries(state, peer, world);
  },
};
