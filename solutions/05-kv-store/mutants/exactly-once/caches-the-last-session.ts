/** Prefers its own copy of the last session. After a snapshot, the copy is outdated, and a retry runs again (§7). */
import { type KeyValue, type State, type StateMachine, sorted } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state: State & { last?: StateMachine['sessions'][number] }, entry, index, world) {
    const { sessions } = state.kv.machine;
    const name = entry.command.kind === 'write' ? entry.command.id.session : null;
    if (state.last?.key === name) sorted.put(sessions, { ...state.last });
    mainPath.apply(state, entry, index, world);
    const session = name === null ? undefined : sorted.find(sessions, name);
    if (session) state.last = { ...session };
  },
};
