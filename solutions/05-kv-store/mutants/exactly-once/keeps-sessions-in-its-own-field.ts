/** Keeps the sessions outside the state machine. After a snapshot, a retry is executed again (§7, §8). */
import type { KeyValue, State, StateMachine } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state: State & { seen?: StateMachine['sessions'] }, entry, index, world) {
    const { machine } = state.kv;
    machine.sessions = state.seen ?? [];
    mainPath.apply(state, entry, index, world);
    state.seen = machine.sessions;
    machine.sessions = [];
  },
};
