/** A leader that steps down replies only to the last read of each client. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onDeposed(state, world) {
    state.kv.reads = [...new Map(state.kv.reads.map((read) => [read.from, read])).values()];
    reference.onDeposed(state, world);
  },
};
