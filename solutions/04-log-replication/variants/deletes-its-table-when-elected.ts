/** Safe. Counts the copies in an own table, which `onElected` deletes. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithTable = State & { stored?: Record<string, number> };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state: WithTable, world) {
    delete state.stored;
    mainPath.onElected(state, world);
  },

  onAppendEntriesReply(state: WithTable, from, message, world) {
    if (state.role.kind !== 'leader') return;
    state.stored ??= {};
    Object.assign(state.role.matchIndex, state.stored);
    mainPath.onAppendEntriesReply(state, from, message, world);
    Object.assign(state.stored, state.role.matchIndex);
  },
};
