/** Deletes its saved vote, so it can vote again after a crash (Figure 2, Persistent state). */
import type { Replication } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    reference.onAppendEntries(state, from, message, world);
    if (message.entries.length > 0) world.save({ votedFor: null });
  },
};
