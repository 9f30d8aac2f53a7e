/** Sends the result of each applied write to the client that has waited longest, even if the entry is from an earlier leader. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const [oldest] = state.kv.writes;
    if (oldest && entry.command.kind === 'write') oldest.index = index;
    mainPath.apply(state, entry, index, world);
  },
};
