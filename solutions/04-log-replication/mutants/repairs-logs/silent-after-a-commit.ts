/** Sends no heartbeat to a follower that knows that the whole log is committed, so this follower starts an election. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  sendEntries(state: State & { announced?: Record<string, number> }, peer, world) {
    if (state.commitIndex > 0 && state.announced?.[peer] === state.log.length) return;
    state.announced = { ...state.announced, [peer]: state.commitIndex };
    mainPath.sendEntries(state, peer, world);
  },
};
