/** Refuses to replace an entry that changes the members. A former leader with such an entry never catches up. */
import { membersAt, type Replication, termAt } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntries(state, from, message, world) {
    const { index } = membersAt(state);
    const entry = message.entries[index - message.prevLogIndex - 1];
    if (entry && entry.term !== termAt(state.log, index))
      world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });
    else mainPath.onAppendEntries(state, from, message, world);
  },
};
