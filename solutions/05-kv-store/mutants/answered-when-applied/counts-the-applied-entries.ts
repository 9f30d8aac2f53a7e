/** Counts the calls of `apply`, instead of using `index`. After a snapshot, it no longer finds the waiting clients (§7). */
import type { KeyValue, State } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state: State & { applied?: number }, entry, _index, world) {
    state.applied = (state.applied ?? 0) + 1;
    mainPath.apply(state, entry, state.applied, world);
  },
};
