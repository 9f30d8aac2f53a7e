/** Safe. Counts its entries in `onCommand`, so a test must not append entries without this handler. */
import { lastIndex, type Replication, type State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithCount = State & { count?: number };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state: WithCount, world) {
    state.count = lastIndex(state.log);
    mainPath.onElected(state, world);
  },

  onCommand(state: WithCount, command, world) {
    if (mainPath.onCommand(state, command, world) === null) return null;
    state.count = (state.count ?? 0) + 1;
    return state.count;
  },
};
