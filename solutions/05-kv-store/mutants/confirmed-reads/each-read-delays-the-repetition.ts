/** A read restarts the timer of the running round, so a lost round is not repeated while reads arrive. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as reference } from '../../kv-store.ts';

export const kvStore: KeyValue = {
  ...reference,
  onRequest(state, from, request, world, propose) {
    reference.onRequest(state, from, request, world, propose);
    if (state.kv.confirmed < state.kv.round) world.setTimer('confirm', 50);
  },
};
