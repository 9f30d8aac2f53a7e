/** Takes `seq` 1 after over 100 writes for a restarted client. A late copy of the first write is applied again. */
import { type KeyValue, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { sessions } = state.kv.machine;
    const id = entry.command.kind === 'write' ? entry.command.id : undefined;
    if (id?.session && id.seq === 1 && (sorted.find(sessions, id.session)?.seq ?? 0) > 100)
      sorted.remove(sessions, id.session);
    mainPath.apply(state, entry, index, world);
  },
};
