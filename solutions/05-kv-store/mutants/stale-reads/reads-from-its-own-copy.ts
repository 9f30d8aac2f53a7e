/** Reads a copy of the pairs that only `apply` updates. After a snapshot, the copy is outdated (§7). */
import type { KeyValue, Pair, State } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

type WithCopy = State & { copy?: Pair[] };

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state: WithCopy, from, request, world, propose) {
    const machine = { ...state.kv.machine, pairs: state.copy ?? [] };
    mainPath.onRequest({ ...state, kv: { ...state.kv, machine } }, from, request, world, propose);
  },

  apply(state: WithCopy, entry, index, world) {
    mainPath.apply(state, entry, index, world);
    if (entry.command.kind === 'write') state.copy = state.kv.machine.pairs.map((pair) => ({ ...pair }));
  },
};
