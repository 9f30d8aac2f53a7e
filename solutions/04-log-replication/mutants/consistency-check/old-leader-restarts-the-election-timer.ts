/** Restarts the election timer for every AppendEntries, even for one of an outdated leader (§5.2). */
import { electionTimeout, type Replication } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    if (state.role.kind === 'follower') world.setTimer('election', electionTimeout.min, electionTimeout.max);
    reference.onAppendEntries(state, from, message, world);
  },
};
