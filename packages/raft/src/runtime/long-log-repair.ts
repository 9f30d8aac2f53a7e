/**
 * Keeps the repair of a log away from its compacted entries. Stage 04 may search for the first or last entry of a term (§5.3), and
 * a term can have millions of compacted entries. So a node with many of them makes these searches itself, in the entries that it keeps.
 */
import type { AppendEntriesReply } from '../messages.ts';
import type { Extension } from '../rules.ts';
import type { Replication } from '../stages.ts';
import type { State } from '../state.ts';
import type { Index } from '../term-and-index.ts';
import { findConflict, hasConflict, resolveConflict } from './conflict.ts';

/**
 * Up to this many compacted entries, every search is quick, and the stage works alone.
 * A stage that copies the whole log still gets slower as the index grows.
 */
const maxSearched = 1_000;

export const longLogRepairRules: Extension = (inner) => ({
  deliver(node, from, message) {
    const { stages, state } = node;
    const compacted = state.snapshot?.lastIndex ?? 0;
    if (compacted <= maxSearched) return inner.deliver(node, from, message);
    if (message.kind === 'AppendEntries' && hasConflict(state, message)) {
      const replication = { ...stages.replication, onAppendEntries: refuse };
      return inner.deliver({ ...node, stages: { ...stages, replication } }, from, message);
    }
    if (message.kind !== 'AppendEntriesReply') return inner.deliver(node, from, message);
    // The follower receives the snapshot. A reply to a heartbeat would only make the stage copy the compacted entries.
    if (state.chunksSent?.[from] && !(message.success && message.matchIndex >= compacted)) return;
    inner.deliver(node, from, withResolvedConflict(state, message));
  },

  fire(node, timer) {
    const { role, snapshot } = node.state;
    const compacted = snapshot?.lastIndex ?? 0;
    if (timer === 'heartbeat' && compacted > maxSearched) skipCompacted(role, compacted);
    inner.fire(node, timer);
  },
});

const refuse: Replication['onAppendEntries'] = (state, from, message, world) => {
  const conflict = findConflict(state, message);
  world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0, conflict });
};

/** Replaces the term of a conflict by the index at which the leader continues, so that the stage has nothing to search for. */
function withResolvedConflict(state: State, reply: AppendEntriesReply): AppendEntriesReply {
  if (reply.success || !reply.conflict) return reply;
  return { ...reply, conflict: { term: null, index: resolveConflict(state, reply.conflict) } };
}

/** Raises each `nextIndex` to the last compacted entry. This entry is enough to make the leader send its snapshot. */
function skipCompacted(role: State['role'], compacted: Index): void {
  if (role.kind !== 'leader') return;
  for (const [peer, next] of Object.entries(role.nextIndex)) if (next < compacted) role.nextIndex[peer] = compacted;
}
