/**
 * Keeps the repair of a log away from its compacted entries. Stage 04 may search for the first or last entry of a term (§5.3), and
 * a term can have millions of compacted entries. So a node with many of them makes these searches itself, in the entries that it keeps.
 */
import { lastIndex, termAt } from '../log.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import type { Extension } from '../rules.ts';
import type { Replication } from '../stages.ts';
import type { State } from '../state.ts';
import type { Index } from '../term-and-index.ts';

/** Up to this many compacted entries, every search is quick, and the stage works alone. */
const maxSearched = 1_000;

export const longLogRepairRules: Extension = (inner) => ({
  deliver(node, from, message) {
    const { stages, state } = node;
    const compacted = state.snapshot?.lastIndex ?? 0;
    if (compacted <= maxSearched) return inner.deliver(node, from, message);
    if (message.kind === 'AppendEntries' && hasConflict(state, message, compacted)) {
      const replication = { ...stages.replication, onAppendEntries: refuse };
      return inner.deliver({ ...node, stages: { ...stages, replication } }, from, message);
    }
    if (message.kind !== 'AppendEntriesReply') return inner.deliver(node, from, message);
    // The follower receives the snapshot. A reply to a heartbeat would only make the stage copy the compacted entries.
    if (state.chunksSent?.[from] && !(message.success && message.matchIndex >= compacted)) return;
    inner.deliver(node, from, withResolvedConflict(state, message, compacted));
  },

  fire(node, timer) {
    const { role, snapshot } = node.state;
    const compacted = snapshot?.lastIndex ?? 0;
    if (timer === 'heartbeat' && compacted > maxSearched) skipCompacted(role, compacted);
    inner.fire(node, timer);
  },
});

const hasConflict = (state: State, { term, prevLogIndex, prevLogTerm }: AppendEntries, compacted: Index): boolean =>
  term === state.currentTerm && prevLogIndex > compacted && termAt(state.log, prevLogIndex) !== prevLogTerm;

/** Replies with the conflicting term and its first index. Committed entries cannot conflict, so the search ends there. */
const refuse: Replication['onAppendEntries'] = ({ log, commitIndex, currentTerm }, from, { prevLogIndex }, world) => {
  const term = termAt(log, prevLogIndex) ?? null;
  let index = Math.min(prevLogIndex, lastIndex(log) + 1);
  while (index - 1 > commitIndex && termAt(log, index - 1) === term) index--;
  const conflict = { term, index };
  world.send(from, { kind: 'AppendEntriesReply', term: currentTerm, success: false, matchIndex: 0, conflict });
};

/** Replaces the term of a conflict by the index at which the leader continues, so that the stage has nothing to search for. */
function withResolvedConflict({ log }: State, reply: AppendEntriesReply, compacted: Index): AppendEntriesReply {
  if (reply.success || !reply.conflict) return reply;
  let index = Math.max(reply.conflict.index, compacted);
  while (termAt(log, index) === reply.conflict.term) index++;
  return { ...reply, conflict: { term: null, index } };
}

/** Raises each `nextIndex` to the last compacted entry. This entry is enough to make the leader send its snapshot. */
function skipCompacted(role: State['role'], compacted: Index): void {
  if (role.kind !== 'leader') return;
  for (const [peer, next] of Object.entries(role.nextIndex)) if (next < compacted) role.nextIndex[peer] = compacted;
}
