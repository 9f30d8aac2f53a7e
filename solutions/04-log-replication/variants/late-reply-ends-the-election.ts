/** A candidate becomes a follower when a reply to its earlier leadership arrives. This delays its election by one timeout. */
import type { Replication } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind === 'candidate') state.role = { kind: 'follower', leader: null };
    reference.onAppendEntriesReply(state, from, message, world);
  },
};
