/** Refuses its waiting reads when it steps down, but keeps them. They get a second reply later. */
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
