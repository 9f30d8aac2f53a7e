/** A new leader starts its lease when its first commit lets it answer the waiting reads. */
import { electionTimeout, type KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  apply(state, entry, index, world) {
    const { length } = state.kv.reads;
    reference.apply(state, entry, index, world);
    if (state.kv.reads.length < length) state.kv.leaseUntil = world.now + electionTimeout.min;
  },
};
