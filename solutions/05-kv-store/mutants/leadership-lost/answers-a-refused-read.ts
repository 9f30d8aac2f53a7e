/** Refuses the waiting reads when it steps down, but keeps them. It answers them again from its outdated data. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onDeposed(state, world) {
    const { reads } = state.kv;
    reference.onDeposed(state, world);
    state.kv.reads = reads;
  },
};
