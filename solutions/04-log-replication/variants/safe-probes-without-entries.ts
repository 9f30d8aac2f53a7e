/**
 * Safe: sends no entries until the follower has accepted a message, and then at most 64 per message.
 */
import { entriesAfter, type Replication, termAt } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    const entries = state.role.matchIndex[peer] === prevLogIndex ? entriesAfter(state.log, prevLogIndex, 64) : [];
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
      entries,
      leaderCommit: Math.min(state.commitIndex, prevLogIndex + entries.length),
    });
  },
};
