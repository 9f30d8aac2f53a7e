/**
 * Decides whether a node can serve clients. A node that has just started does not know which of its entries are committed, so its
 * keys are missing or older than before. It refuses stale reads until it has caught up with a leader once.
 */
import { lastIndex, termAt } from '../log.ts';
import { membersAt } from '../membership/members.ts';
import type { Extension, Node } from '../rules.ts';
import { leaderOf, type State } from '../state.ts';
import type { Index } from '../term-and-index.ts';
import { isVoter } from './folder-rules.ts';
import { isRemoved } from './removed-nodes.ts';

export const readinessRules: Extension = (inner) => ({
  receive(node, from, message) {
    const { state, runtime } = node;
    if (state.hasCaughtUp) return inner.receive(node, from, message);
    if (message.kind === 'Request' && 'mode' in message.ask && message.ask.mode === 'stale')
      return runtime.send(from, {
        kind: 'Reply',
        id: message.id,
        answer: { kind: 'not-leader', leader: leaderOf(state) },
      });
    inner.receive(node, from, message);
    if (
      message.kind === 'AppendEntries' &&
      message.term === state.currentTerm &&
      state.lastApplied >= message.leaderCommit
    )
      noteProgress(node, message.prevLogIndex);
  },

  applyCommitted(node) {
    inner.applyCommitted(node);
    if (!node.state.hasCaughtUp && node.state.role.kind === 'leader') noteProgress(node, 0);
  },
});

/** §8: a leader knows what is committed when it has committed an entry of its own term, or its whole log. */
function noteProgress({ state, stages }: Node, leaderIndex: Index): void {
  const { log, lastApplied, currentTerm } = state;
  // With stage 08, each leader appends an entry. A heartbeat need not show it, so the node waits for this entry.
  const hasWholeLog = !stages.membership && lastApplied >= Math.max(lastIndex(log), leaderIndex);
  if (termAt(log, lastApplied) === currentTerm || hasWholeLog) state.hasCaughtUp = true;
}

/** Returns `none` also if the voter with this node's name has another data folder. */
export function ownMembership(state: State): 'voter' | 'learner' | 'none' {
  const { members } = membersAt(state);
  if (isRemoved(state)) return 'none';
  if (members.learners.includes(state.me)) return 'learner';
  return isVoter(members, state.me, state.folder) ? 'voter' : 'none';
}

/** Returns the reason that `/readyz` shows, or undefined if the node is ready. */
export function whyNotReady(state: State): string | undefined {
  if (ownMembership(state) === 'none') return 'This node is not a member of the cluster.';
  if (leaderOf(state) === null) return 'This node has no leader.';
  if (state.role.kind === 'leader' && state.isCutOff) return 'This node leads, but no majority replies to it.';
  return state.hasCaughtUp ? undefined : 'This node has not caught up with the leader yet.';
}
