/** Hides the keys that `apply` has deleted. If a snapshot contains such a key again, it stays hidden (§7). */
import type { KeyValue, State } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

type WithDeleted = State & { deleted?: string[] };

export const kvStore: KeyValue = {
  ...mainPath,

  onRequest(state: WithDeleted, from, request, world, propose) {
    const pairs = state.kv.machine.pairs.filter(({ key }) => !state.deleted?.includes(key));
    const kv = { ...state.kv, machine: { ...state.kv.machine, pairs } };
    mainPath.onRequest({ ...state, kv }, from, request, world, propose);
  },

  apply(state: WithDeleted, entry, index, world) {
    mainPath.apply(state, entry, index, world);
    if (entry.command.kind !== 'write' || !('key' in entry.command.write)) return;
    const { key } = entry.command.write;
    state.deleted = (state.deleted ?? []).filter((each) => each !== key);
    if (!state.kv.machine.pairs.some((pair) => pair.key === key)) state.deleted.push(key);
  },
};
