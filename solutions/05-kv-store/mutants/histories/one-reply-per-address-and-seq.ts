/** Takes two waiting writes with the same sender and `seq` for copies when it steps down, although their sessions differ. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onDeposed(state, world) {
    state.kv.writes = [
      ...new Map(state.kv.writes.map((writer) => [`${writer.from} ${writer.id.seq}`, writer])).values(),
    ];
    mainPath.onDeposed(state, world);
  },
};
