/** Ignores a write while another write of its session waits, even if that one is only a late copy. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { session } = request.id;
    if (session !== null && state.kv.writes.some(({ id }) => id.session === session)) return;
    mainPath.onRequest(state, from, request, world, propose);
  },
};
