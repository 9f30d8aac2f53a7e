/** Takes the second write of a transaction for a copy, because it has the same index. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  apply(state, entry, index, world) {
    if (index > state.kv.machine.changedAt) reference.apply(state, entry, index, world);
  },
};
