/** Refuses entries while it has parts of a snapshot. If the next leader sends entries instead, the follower never catches up. */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntries(state, from, message, world) {
    if (state.receiving)
      world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });
    else mainPath.onAppendEntries(state, from, message, world);
  },
};
