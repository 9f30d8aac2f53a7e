/**
 * Safe, after the decisions of etcd: answers a message from before `commitIndex` with a success up to `commitIndex`, and does
 * not store its entries. Does not reply to an outdated leader.
 */
import type { Replication } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    const { currentTerm: term, commitIndex } = state;
    if (message.term < term) return;
    if (message.prevLogIndex >= commitIndex) reference.onAppendEntries(state, from, message, world);
    else world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: commitIndex });
  },
};
