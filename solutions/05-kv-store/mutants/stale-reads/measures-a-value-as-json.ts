/** Skips a value whose JSON is longer than 512 KiB, although the API has accepted the value. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const write = entry.command.kind === 'write' ? entry.command.write : undefined;
    if (write?.kind !== 'put' || JSON.stringify(write.value).length - 2 <= 512 * 1_024)
      mainPath.apply(state, entry, index, world);
  },
};
