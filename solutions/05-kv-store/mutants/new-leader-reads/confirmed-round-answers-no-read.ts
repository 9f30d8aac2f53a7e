/** Answers no waiting read when a reply confirms a round. The reads wait until the leader applies another entry. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,

  onConfirmLeaderReply(state, from, message, world) {
    const { kv } = state;
    const current = kv.reads.filter(({ round }) => round <= kv.round);
    kv.reads = kv.reads.slice(current.length);
    reference.onConfirmLeaderReply(state, from, message, world);
    kv.reads.unshift(...current);
  },
};
