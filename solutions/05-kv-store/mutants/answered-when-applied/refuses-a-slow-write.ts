/** Replies `not-leader` to the writes that have waited for a second, although they can still be committed. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    mainPath.onRequest(state, from, request, world, propose);
    if (state.kv.writes.length > 0) world.setTimer('confirm', 1000);
  },

  onConfirmTimeout(state, world) {
    for (const { from, id } of state.kv.writes.splice(0))
      world.send(from, { kind: 'Reply', id, answer: { kind: 'not-leader', leader: null } });
  },
};
