/** Ignores a retry whose first copy is in the log, but not applied yet. At a new leader, no client waits for that copy. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state, from, request, world, propose) {
    const { session, seq } = request.id;
    const isInLog = state.log
      .slice(state.lastApplied)
      .some(({ command }) => command.kind === 'write' && command.id.session === session && command.id.seq === seq);
    if (session === null || !isInLog || state.role.kind !== 'leader')
      mainPath.onRequest(state, from, request, world, propose);
  },
};
