/** Starts `confirmedBy` with the leader itself, like the votes of stage 03, and counts only the nodes in this list. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,

  onConfirmTimeout(state, world) {
    const { kv, me } = state;
    const isNewRound = kv.confirmed === kv.round;
    // The reference adds 1 for the leader, so it gets the list without its first node.
    const first = kv.confirmedBy.splice(0, 1);
    reference.onConfirmTimeout(state, world);
    kv.confirmedBy.unshift(...(isNewRound ? [me] : first));
  },

  onConfirmLeaderReply(state, from, message, world) {
    const { kv } = state;
    if (state.role.kind !== 'leader' || message.term !== state.currentTerm || message.round !== kv.round) return;
    if (!kv.confirmedBy.includes(from)) kv.confirmedBy.push(from);
    if (kv.confirmedBy.length > (state.peers.length + 1) / 2)
      reference.onConfirmLeaderReply(state, from, message, world);
  },
};
