/** Lets the first read wait for the no-op of the election. But a replaced leader can commit that entry through late replies. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { log, role, commitIndex, kv } = state;
    const isOpen =
      role.kind === 'leader' &&
      kv.reads.length === 0 &&
      log.at(-1)?.command.kind === 'no-op' &&
      commitIndex < log.length;
    mainPath.onRequest(state, from, request, world, isOpen && request.ask.kind === 'get' ? () => log.length : propose);
  },
};
