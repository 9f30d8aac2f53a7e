/** A read waits until the whole log is applied, including the writes that arrive later. */
import { type KeyValue, lastIndex } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onRequest(state, from, request, world, propose) {
    reference.onRequest(state, from, request, world, propose);
    for (const read of state.kv.reads) read.readIndex = lastIndex(state.log);
  },
};
