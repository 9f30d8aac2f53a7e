/** A leader that was elected without peers replies to reads at once. After the cluster has grown, it can return old values. */
import type { KeyValue, State } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

type WithNotes = State & { isAlone?: boolean };

export const kvStore: KeyValue = {
  ...mainPath,

  onElected(state: WithNotes, world, propose) {
    state.isAlone = state.peers.length === 0;
    mainPath.onElected(state, world, propose);
  },

  onRequest(state: WithNotes, from, request, world, propose) {
    const { ask } = request;
    const isQuick = state.isAlone && state.role.kind === 'leader' && ask.kind === 'get';
    mainPath.onRequest(state, from, isQuick ? { ...request, ask: { ...ask, mode: 'stale' } } : request, world, propose);
  },
};
