/** A leader that steps down answers its waiting default reads from its own store. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onDeposed(state, world) {
    for (const { read, readIndex } of state.kv.reads)
      if (read.mode === 'default') mainPath.apply(state, { term: 0, command: { kind: 'no-op' } }, readIndex, world);
    mainPath.onDeposed(state, world);
  },
};
