/** Commits its whole log when a majority has confirmed a round, although a round carries no entries (§5.3). */
import { type KeyValue, lastIndex } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onConfirmLeaderReply(state, from, message, world) {
    const before = state.kv.confirmed;
    reference.onConfirmLeaderReply(state, from, message, world);
    if (state.kv.confirmed > before) state.commitIndex = lastIndex(state.log);
  },
};
