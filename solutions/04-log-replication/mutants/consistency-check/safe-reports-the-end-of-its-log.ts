/** Safe: each refusal names the end of the follower's log, and the leader goes back at least one entry in any case. */
import { lastIndex, type Replication, termAt } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    const { currentTerm: term, log } = state;
    if (message.term < term || termAt(log, message.prevLogIndex) === message.prevLogTerm)
      return reference.onAppendEntries(state, from, message, world);
    const conflict = { term: null, index: lastIndex(log) + 1 };
    world.send(from, { kind: 'AppendEntriesReply', term, success: false, matchIndex: 0, conflict });
  },

  onAppendEntriesReply(state, from, { conflict, ...message }, world) {
    const next = state.role.kind === 'leader' ? (state.role.nextIndex[from] ?? 0) : 0;
    reference.onAppendEntriesReply(
      state,
      from,
      conflict && conflict.index < next ? { ...message, conflict } : message,
      world,
    );
  },
};
