/**
 * Safe: a follower learns `leaderCommit` only from messages without entries.
 */
import type { Replication } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    reference.onAppendEntries(
      state,
      from,
      message.entries.length === 0 ? message : { ...message, leaderCommit: 0 },
      world,
    );
  },
};
