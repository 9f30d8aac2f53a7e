/** Removes the first session of a full list. But the list is sorted by name, so that session can be new. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    mainPath.apply(state, entry, index, world);
    if (state.kv.machine.sessions.length > 1_000) state.kv.machine.sessions.shift();
  },
};
