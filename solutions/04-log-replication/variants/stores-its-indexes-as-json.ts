/** Stores a text that depends on the order of the keys in `matchIndex`. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state: State & { progress?: string }, from, message, world) {
    mainPath.onAppendEntriesReply(state, from, message, world);
    if (state.role.kind === 'leader') state.progress = JSON.stringify(state.role.matchIndex);
  },
};
