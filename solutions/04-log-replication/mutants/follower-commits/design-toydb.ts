/**
 * Safe. Source: erikgrinaker/toydb, src/raft/node.rs. A follower ignores an outdated leader, and commits only with a message
 * without entries. The leader sends each entry once, without waiting for replies. After a refusal, it searches for the last
 * matching entry with empty messages.
 * Changed: an empty AppendEntries replaces the separate heartbeat. Left out: the new leader's no-op, which stage 05 adds.
 */
import { lastIndex, type Replication } from '@weekend/raft';
import { createAppend, type HintedReply, isAcceptable, refuse } from '../../design-helpers.ts';
import { logReplication as reference } from '../../log-replication.ts';
import { countHolders, majority } from '../../mutant-helpers.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    if (message.term < state.currentTerm) return;
    const hintIndex = Math.min(message.prevLogIndex - 1, lastIndex(state.log));
    if (!isAcceptable(state, message)) return refuse(state, from, { hintIndex }, world);
    const leaderCommit = message.entries.length === 0 ? message.leaderCommit : 0;
    reference.onAppendEntries(state, from, { ...message, leaderCommit }, world);
  },

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const message = createAppend(state, (state.role.nextIndex[peer] ?? 1) - 1, 100);
    state.role.nextIndex[peer] = message.prevLogIndex + message.entries.length + 1;
    world.send(peer, message);
  },

  onAppendEntriesReply(state, from, message: HintedReply, world) {
    const { role } = state;
    if (role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const [next, matched] = [role.nextIndex[from] ?? 1, role.matchIndex[from] ?? 0];
    if (message.success) {
      role.matchIndex[from] = Math.max(matched, message.matchIndex);
      role.nextIndex[from] = Math.max(next, message.matchIndex + 1);
      state.commitIndex = Math.max(state.commitIndex, countHolders(state, role, majority(state)));
      if (role.nextIndex[from] <= lastIndex(state.log)) logReplication.sendEntries(state, from, world);
      return;
    }
    const { hintIndex = next - 2 } = message;
    if (hintIndex < matched || hintIndex >= next - 1) return;
    role.nextIndex[from] = hintIndex + 1;
    if (hintIndex === matched) logReplication.sendEntries(state, from, world);
    else world.send(from, createAppend(state, hintIndex, 0));
  },
};
