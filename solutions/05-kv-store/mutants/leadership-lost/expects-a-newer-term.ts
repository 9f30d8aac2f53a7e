/** Replies only to the writers of older terms. But a leader without a majority steps down in its own term. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onDeposed(state, world) {
    if (state.kv.writes.every(({ term }) => term < state.currentTerm)) mainPath.onDeposed(state, world);
  },
};
