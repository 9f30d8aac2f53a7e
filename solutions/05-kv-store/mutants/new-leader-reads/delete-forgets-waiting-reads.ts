/** A delete also removes the reads that wait for its key. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    mainPath.apply(state, entry, index, world);
    const write = entry.command.kind === 'write' ? entry.command.write : undefined;
    if (write?.kind === 'delete')
      state.kv.reads = state.kv.reads.filter(({ read }) => read.kind !== 'get' || read.key !== write.key);
  },
};
