/** Takes a read for a sign that its sender no longer waits for a write. But many clients share one address. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    if (request.ask.kind === 'get' && request.ask.mode !== 'stale')
      state.kv.writes = state.kv.writes.filter((writer) => writer.from !== from);
    mainPath.onRequest(state, from, request, world, propose);
  },
};
