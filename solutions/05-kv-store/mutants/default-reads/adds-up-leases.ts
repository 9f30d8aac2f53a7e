/** Adds each new lease to the end of the previous one. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onConfirmLeaderReply(state, from, message, world) {
    const { leaseUntil, confirmed, roundBegan } = state.kv;
    reference.onConfirmLeaderReply(state, from, message, world);
    if (state.kv.confirmed > confirmed) state.kv.leaseUntil += Math.max(0, leaseUntil - roundBegan);
  },
};
