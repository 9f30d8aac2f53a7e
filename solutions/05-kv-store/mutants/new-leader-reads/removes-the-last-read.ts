/** Removes the last waiting read instead of the answered one. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,
  apply(state, entry, index, world) {
    const { reads } = state.kv;
    mainPath.apply(state, entry, index, world);
    if (state.kv.reads.length < reads.length) state.kv.reads = reads.slice(0, -1);
  },
};
