/**
 * Safe. Source: ongardie/raft.tla, raft.tla. The leader sends one entry per message, and limits `leaderCommit` to this entry. The
 * last success sets `nextIndex` and `matchIndex`, even if it is late. Each refusal lowers `nextIndex` by 1.
 * Changed, as the task requires: the follower limits `leaderCommit` too, and `commitIndex` never decreases.
 */
import type { Replication } from '@weekend/raft';
import { createAppend, isAcceptable, refuse } from '../design-helpers.ts';
import { logReplication as reference } from '../log-replication.ts';
import { countHolders, majority } from '../mutant-helpers.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    if (!isAcceptable(state, message)) return refuse(state, from, {}, world);
    reference.onAppendEntries(state, from, message, world);
  },

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const message = createAppend(state, (state.role.nextIndex[peer] ?? 1) - 1, 1);
    const leaderCommit = Math.min(state.commitIndex, message.prevLogIndex + message.entries.length);
    world.send(peer, { ...message, leaderCommit });
  },

  onAppendEntriesReply(state, from, { term, success, matchIndex }) {
    const { role } = state;
    if (role.kind !== 'leader' || term !== state.currentTerm) return;
    role.nextIndex[from] = success ? matchIndex + 1 : Math.max(1, (role.nextIndex[from] ?? 1) - 1);
    if (success) role.matchIndex[from] = matchIndex;
    state.commitIndex = Math.max(state.commitIndex, countHolders(state, role, majority(state)));
  },
};
