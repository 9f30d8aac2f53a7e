/**
 * Safe, after the decisions of Raft's formal specification: sends one entry per message and only with heartbeats. The last success
 * sets `nextIndex`, even if it is late.
 */
import { entriesAfter, type Replication, termAt } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    const entries = entriesAfter(state.log, prevLogIndex, 1);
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

  onAppendEntriesReply(state, from, message, world) {
    const { role } = state;
    if (role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const before = role.nextIndex[from] ?? 1;
    if (message.success) reference.onAppendEntriesReply(state, from, message, world);
    role.nextIndex[from] = message.success ? message.matchIndex + 1 : Math.max(1, before - 1);
  },
};
