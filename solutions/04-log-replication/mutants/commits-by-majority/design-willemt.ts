/**
 * Safe. Source: willemt/raft, src/raft_server.c. A follower deletes a conflicting entry when it refuses, and names the end of its
 * log. The leader goes back to this end or by one entry, and continues after each reply that brings news. It tries to commit only
 * the index of the reply.
 */
import { lastIndex, type Replication, replaceAfter, termAt } from '@weekend/raft';
import { createAppend, type HintedReply, isAcceptable, refuse } from '../../design-helpers.ts';
import { logReplication as reference } from '../../log-replication.ts';
import { majority } from '../../mutant-helpers.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    if (isAcceptable(state, message)) return reference.onAppendEntries(state, from, message, world);
    if (message.term === state.currentTerm && message.prevLogIndex <= lastIndex(state.log))
      world.save({ log: replaceAfter(state.log, message.prevLogIndex - 1, []) });
    refuse(state, from, { hintIndex: lastIndex(state.log) }, world);
  },

  sendEntries(state, peer, world) {
    if (state.role.kind === 'leader') world.send(peer, createAppend(state, (state.role.nextIndex[peer] ?? 1) - 1));
  },

  onAppendEntriesReply(state, from, message: HintedReply, world) {
    const { role, log } = state;
    if (role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const [next, matched] = [role.nextIndex[from] ?? 1, role.matchIndex[from] ?? 0];
    if (message.success ? message.matchIndex <= matched : next === matched + 1) return;
    if (message.success) {
      const index = message.matchIndex;
      role.matchIndex[from] = index;
      role.nextIndex[from] = index + 1;
      const copies = 1 + Object.values(role.matchIndex).filter((each) => each >= index).length;
      if (copies >= majority(state) && termAt(log, index) === state.currentTerm)
        state.commitIndex = Math.max(state.commitIndex, index);
    } else role.nextIndex[from] = Math.min(next - 1, (message.hintIndex ?? next) + 1);
    if (role.nextIndex[from] <= lastIndex(log)) logReplication.sendEntries(state, from, world);
  },
};
