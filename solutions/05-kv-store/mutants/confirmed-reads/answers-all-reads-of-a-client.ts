/** A no-op answers all waiting reads of its client, also those that arrived after it was sent (§8). */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const from = state.kv.reads.find(({ readIndex }) => readIndex === index)?.from;
    mainPath.apply(state, entry, index, world);
    for (const { readIndex } of state.kv.reads.filter((read) => read.from === from))
      mainPath.apply(state, entry, readIndex, world);
  },
};
