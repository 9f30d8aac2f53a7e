/**
 * Safe. Source: ongardie/raftscope, raft.js. The leader sends no entry until it knows where the logs match, and then one per message.
 * It limits `leaderCommit` to the end of the message. The last success sets `nextIndex`, and each
 * refusal lowers it by 1. After each reply, the leader continues at once if entries are missing.
 * Changed, because the tests also use other leaders: the follower limits `leaderCommit` too.
 * Changed, because this network repeats messages: a reply that leaves `nextIndex` as it is causes no new message.
 */
import { lastIndex, type Replication } from '@weekend/raft';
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
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    const message = createAppend(state, prevLogIndex, (state.role.matchIndex[peer] ?? 0) < prevLogIndex ? 0 : 1);
    world.send(peer, { ...message, leaderCommit: Math.min(state.commitIndex, prevLogIndex + message.entries.length) });
  },

  onAppendEntriesReply(state, from, { term, success, matchIndex }, world) {
    const { role } = state;
    if (role.kind !== 'leader' || term !== state.currentTerm) return;
    const before = role.nextIndex[from];
    role.nextIndex[from] = success ? matchIndex + 1 : Math.max(1, (role.nextIndex[from] ?? 1) - 1);
    if (success) role.matchIndex[from] = Math.max(role.matchIndex[from] ?? 0, matchIndex);
    state.commitIndex = Math.max(state.commitIndex, countHolders(state, role, majority(state)));
    const next = role.nextIndex[from];
    if (next !== before && next <= lastIndex(state.log)) logReplication.sendEntries(state, from, world);
  },
};
