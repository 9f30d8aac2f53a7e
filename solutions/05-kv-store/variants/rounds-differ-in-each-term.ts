/** Replies to a round of an older term too. This is safe, because no two terms use the same round number. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as replying } from './replies-to-older-terms.ts';

export const kvStore: KeyValue = {
  ...replying,
  onElected(state, world, propose) {
    state.kv.round = state.currentTerm * 2 ** 32;
    state.kv.confirmed = state.kv.round;
    replying.onElected(state, world, propose);
  },
};
