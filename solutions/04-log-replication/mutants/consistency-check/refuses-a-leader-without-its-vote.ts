/** Refuses a leader if it voted for another candidate in this term, so it gets no entries until the next election (§5.2). */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntries(state, from, message, world) {
    if (state.votedFor === null || state.votedFor === from) mainPath.onAppendEntries(state, from, message, world);
    else world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });
  },
};
