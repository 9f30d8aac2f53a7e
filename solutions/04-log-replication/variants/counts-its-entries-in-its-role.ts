/** Safe. Starts a counter once in a term, and sends only the entries that it has counted. */
import { lastIndex, lastTerm, type Replication, type State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithCount = State['role'] & { count: number };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    if (lastTerm(state.log) !== state.currentTerm) (state.role as WithCount).count = lastIndex(state.log);
    mainPath.onElected(state, world);
  },

  onCommand(state, command, world) {
    if (state.role.kind === 'leader') (state.role as WithCount).count++;
    return mainPath.onCommand(state, command, world);
  },

  sendEntries(state, peer, world) {
    const { count } = state.role as WithCount;
    mainPath.sendEntries(
      count < lastIndex(state.log) ? { ...state, log: state.log.slice(0, count) } : state,
      peer,
      world,
    );
  },
};
