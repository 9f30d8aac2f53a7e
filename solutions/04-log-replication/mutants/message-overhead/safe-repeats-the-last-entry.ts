/**
 * Safe: always sends the last acknowledged entry again with those that follow it, also in a heartbeat.
 */
import { entriesAfter, type Replication, termAt } from '@weekend/raft';
import { logReplication as reference } from '../../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const prevLogIndex = Math.max(0, (state.role.nextIndex[peer] ?? 1) - 2);
    const entries = entriesAfter(state.log, prevLogIndex);
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
      entries,
      leaderCommit: state.commitIndex,
    });
  },
};
