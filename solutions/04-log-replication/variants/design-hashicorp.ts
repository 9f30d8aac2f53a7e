/**
 * Safe. Source: hashicorp/raft, raft.go and replication.go, without the pipeline. Each refusal names the end of the follower's log.
 * The leader goes back to this end, and at least by one entry. It sends up to 64 entries, and continues after each reply.
 * Changed, because the tests also use other leaders: a follower limits `leaderCommit` to the end of the message, not of its log.
 * Changed, because the original has one request in flight: ignores replies that bring no news. Left out: separate heartbeats.
 */
import { lastIndex, type Replication } from '@weekend/raft';
import { createAppend, type HintedReply, isAcceptable, refuse } from '../design-helpers.ts';
import { logReplication as reference } from '../log-replication.ts';
import { countHolders, majority } from '../mutant-helpers.ts';

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    if (!isAcceptable(state, message)) return refuse(state, from, { hintIndex: lastIndex(state.log) }, world);
    reference.onAppendEntries(state, from, message, world);
  },

  sendEntries(state, peer, world) {
    if (state.role.kind === 'leader') world.send(peer, createAppend(state, (state.role.nextIndex[peer] ?? 1) - 1, 64));
  },

  onAppendEntriesReply(state, from, message: HintedReply, world) {
    const { role } = state;
    if (role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const [next, matched] = [role.nextIndex[from] ?? 1, role.matchIndex[from] ?? 0];
    if (message.success ? message.matchIndex <= matched : next === matched + 1) return;
    if (message.success) {
      role.matchIndex[from] = message.matchIndex;
      role.nextIndex[from] = message.matchIndex + 1;
      state.commitIndex = Math.max(state.commitIndex, countHolders(state, role, majority(state)));
    } else role.nextIndex[from] = Math.max(matched + 1, Math.min(next - 1, (message.hintIndex ?? next) + 1));
    if (role.nextIndex[from] <= lastIndex(state.log)) logReplication.sendEntries(state, from, world);
  },
};
