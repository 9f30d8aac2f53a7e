/**
 * Safe. Source: etcd-io/raft, raft.go and tracker/progress.go. A follower ignores an outdated leader, and answers a message from
 * before `commitIndex` with a success up to `commitIndex`. After a refusal, both sides skip the terms that cannot match. The leader
 * ignores outdated refusals, sends ahead after a success, and announces each commit at once.
 * Left out: separate heartbeats, the limit of messages in flight, and the new leader's no-op, which stage 05 adds.
 */
import type { Address } from '@weekend/protocol';
import { type Index, type Leader, type Log, lastIndex, type Replication, type Term, termAt } from '@weekend/raft';
import { createAppend, type HintedReply, isAcceptable, refuse } from '../design-helpers.ts';
import { logReplication as reference } from '../log-replication.ts';
import { countHolders, majority } from '../mutant-helpers.ts';

/** `isReplicating` is false while the leader searches for the last matching entry. */
type Tracking = Leader & { isReplicating?: Record<Address, boolean> };

export const logReplication: Replication = {
  ...reference,

  onAppendEntries(state, from, message, world) {
    const { currentTerm: term, commitIndex, log } = state;
    if (message.term < term) return;
    if (message.prevLogIndex < commitIndex)
      return void world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: commitIndex });
    if (isAcceptable(state, message)) return reference.onAppendEntries(state, from, message, world);
    const hintIndex = skipLaterTerms(log, message.prevLogIndex, message.prevLogTerm);
    refuse(
      state,
      from,
      { refusedIndex: message.prevLogIndex, hintIndex, hintTerm: termAt(log, hintIndex) ?? 0 },
      world,
    );
  },

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const { nextIndex, isReplicating }: Tracking = state.role;
    const message = createAppend(state, (nextIndex[peer] ?? 1) - 1);
    world.send(peer, message);
    if (isReplicating?.[peer]) nextIndex[peer] = message.prevLogIndex + message.entries.length + 1;
  },

  onAppendEntriesReply(state, from, message: HintedReply, world) {
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;
    const role: Tracking = state.role;
    const isReplicating = (role.isReplicating ??= {});
    const [next, matched] = [role.nextIndex[from] ?? 1, role.matchIndex[from] ?? 0];
    if (!message.success) {
      if (goBack(state.log, role, from, message)) logReplication.sendEntries(state, from, world);
      return;
    }
    if (message.matchIndex < matched || (message.matchIndex === matched && isReplicating[from])) return;
    role.matchIndex[from] = message.matchIndex;
    role.nextIndex[from] = Math.max(isReplicating[from] ? next : 0, message.matchIndex + 1);
    isReplicating[from] = true;
    const before = state.commitIndex;
    state.commitIndex = Math.max(before, countHolders(state, role, majority(state)));
    if (state.commitIndex > before) for (const peer of state.peers) logReplication.sendEntries(state, peer, world);
    else if (role.nextIndex[from] <= lastIndex(state.log)) logReplication.sendEntries(state, from, world);
  },
};

/** Lowers `nextIndex` after a refusal. Returns false if the refusal is outdated. */
function goBack(log: Log, role: Tracking, peer: Address, message: HintedReply): boolean {
  const { nextIndex, matchIndex, isReplicating = {} } = role;
  const [next, matched] = [nextIndex[peer] ?? 1, matchIndex[peer] ?? 0];
  const { refusedIndex = next - 1, hintIndex = refusedIndex, hintTerm = message.term } = message;
  if (refusedIndex <= matched || (!isReplicating[peer] && refusedIndex !== next - 1)) return false;
  const guess = Math.min(refusedIndex, skipLaterTerms(log, hintIndex, hintTerm) + 1);
  nextIndex[peer] = isReplicating[peer] ? matched + 1 : Math.max(guess, matched + 1);
  isReplicating[peer] = false;
  return true;
}

/** Returns the highest index up to `from` whose term is at most `term`. */
function skipLaterTerms(log: Log, from: Index, term: Term): Index {
  let index = Math.min(from, lastIndex(log));
  while ((termAt(log, index) ?? 0) > term) index -= 1;
  return index;
}
