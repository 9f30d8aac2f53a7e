/** Above 10,000 sessions, removes the one with the fewest writes. This can be the newest one, whose retry is then applied. */
import { type KeyValue, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    mainPath.apply(state, entry, index, world);
    const { sessions } = state.kv.machine;
    if (sessions.length > 10_000) sorted.remove(sessions, sessions.reduce((a, b) => (b.seq < a.seq ? b : a)).key);
  },
};
