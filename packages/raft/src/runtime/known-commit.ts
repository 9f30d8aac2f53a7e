/** Records what the leader has committed. It can be more than this node stores. */
import type { Extension } from '../rules.ts';

export const knownCommitRules: Extension = (inner) => ({
  deliver(node, from, message) {
    const { state } = node;
    if (message.kind === 'AppendEntries' && message.term === state.currentTerm)
      state.knownCommitIndex = Math.max(state.knownCommitIndex ?? 0, message.leaderCommit);
    inner.deliver(node, from, message);
  },
});
