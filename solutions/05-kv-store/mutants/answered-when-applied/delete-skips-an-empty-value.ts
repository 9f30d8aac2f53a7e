/** Takes a key with an empty value for a missing key, and does not delete it. */
import { type KeyValue, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { command } = entry;
    const { machine } = state.kv;
    const pair =
      command.kind === 'write' && command.write.kind === 'delete' && sorted.find(machine.pairs, command.write.key);
    mainPath.apply(state, entry, index, world);
    if (pair && !pair.value) sorted.put(machine.pairs, pair);
  },
};
