/** Replies at once if the reader's session made the last write to the key. A disconnected leader then returns an old value. */
import { type KeyValue, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { id, ask } = request;
    const { sessions, pairs } = state.kv.machine;
    const session = state.role.kind === 'leader' && id.session !== null && sorted.find(sessions, id.session);
    const isOwn = ask.kind === 'get' && session && sorted.find(pairs, ask.key)?.modifyIndex === session.usedAt;
    mainPath.onRequest(state, from, isOwn ? { ...request, ask: { ...ask, mode: 'stale' } } : request, world, propose);
  },
};
