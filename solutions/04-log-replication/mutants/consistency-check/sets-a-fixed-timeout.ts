/** Replaces the random election timeout by a fixed one. If the leader stops, all followers start an election at once (§5.2). */
import { electionTimeout, type Replication } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    if (message.term === state.currentTerm) world.setTimer('election', electionTimeout.max);
    reference.onAppendEntries(state, from, message, world);
  },
};
