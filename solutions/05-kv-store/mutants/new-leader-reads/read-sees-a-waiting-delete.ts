/** Hides a key from a read if a delete of this key waits in the log. But that entry can still be lost. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { machine } = state.kv;
    const { pairs } = machine;
    const waiting = state.log.slice(index).flatMap(({ command }) => (command.kind === 'write' ? command.write : []));
    if (entry.command.kind === 'no-op')
      machine.pairs = pairs.filter(({ key }) => !waiting.some((write) => write.kind === 'delete' && write.key === key));
    mainPath.apply(state, entry, index, world);
    machine.pairs = pairs;
  },
};
