/** Takes an empty value for a deleted key, and removes such keys at each no-op. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { command } = entry;
    const { machine } = state.kv;
    mainPath.apply(state, entry, index, world);
    if (command.kind === 'no-op') machine.pairs = machine.pairs.filter(({ value }) => value);
  },
};
