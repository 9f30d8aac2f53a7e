/** Replies to each read at once if it has no peers. After a restart, its store is still empty (§8). */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { ask } = request;
    const isAlone = ask.kind === 'get' && state.peers.length === 0;
    mainPath.onRequest(state, from, isAlone ? { ...request, ask: { ...ask, mode: 'stale' } } : request, world, propose);
  },
};
