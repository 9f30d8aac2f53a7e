/** Replies `unknown` but keeps the writes in its list, so `apply` replies again. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,
  onDeposed(state, world) {
    const { writes } = state.kv;
    mainPath.onDeposed(state, world);
    state.kv.writes = writes;
  },
};
