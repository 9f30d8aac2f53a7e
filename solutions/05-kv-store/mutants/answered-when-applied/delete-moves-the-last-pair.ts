/** Fills the place of a deleted pair with the last pair, so the list is no longer sorted. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { command } = entry;
    const { machine } = state.kv;
    const write = command.kind === 'write' ? command.write : undefined;
    const position = machine.pairs.findIndex(({ key }) => write?.kind === 'delete' && key === write.key);
    mainPath.apply(state, entry, index, world);
    if (position >= 0) machine.pairs.splice(position, 0, ...machine.pairs.splice(-1));
  },
};
