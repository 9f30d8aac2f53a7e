/** Replies from its own data if 256 reads wait. On a disconnected leader, reads pile up and then return old values. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, message, world, propose) {
    const { ask } = message;
    const isLocal = ask.kind === 'get' && state.kv.reads.length >= 256;
    mainPath.onRequest(state, from, isLocal ? { ...message, ask: { ...ask, mode: 'stale' } } : message, world, propose);
  },
};
