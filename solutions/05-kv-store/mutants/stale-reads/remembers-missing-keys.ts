/** Remembers until it applies a write that a key was missing. A snapshot can add the key before that (§7). */
import { type KeyValue, type State, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

type WithMissing = State & { missing?: string | null };

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state: WithMissing, from, request, world, propose) {
    const { ask } = request;
    if (ask.kind === 'get' && !sorted.find(state.kv.machine.pairs, ask.key)) state.missing = ask.key;
    const pairs = state.kv.machine.pairs.filter(({ key }) => key !== state.missing);
    const kv = { ...state.kv, machine: { ...state.kv.machine, pairs } };
    mainPath.onRequest({ ...state, kv }, from, request, world, propose);
  },

  apply(state: WithMissing, entry, index, world) {
    if (entry.command.kind === 'write') state.missing = null;
    mainPath.apply(state, entry, index, world);
  },
};
