/** Keeps one key for each sender, so an earlier read returns the value of another key. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { ask } = request;
    if (ask.kind === 'get' && ask.mode !== 'stale')
      for (const reader of state.kv.reads) if (reader.from === from) reader.read = ask;
    mainPath.onRequest(state, from, request, world, propose);
  },
};
