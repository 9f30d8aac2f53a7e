/** Safe. Sets an own field only at the beginning of its term. */
import { lastIndex, lastTerm, type Replication, type State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithStart = State & { termStart?: number };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state: WithStart, world) {
    if (lastTerm(state.log) !== state.currentTerm) state.termStart = lastIndex(state.log) + 1;
    mainPath.onElected(state, world);
  },

  sendEntries(state: WithStart, peer, world) {
    if (state.termStart !== undefined) mainPath.sendEntries(state, peer, world);
  },
};
