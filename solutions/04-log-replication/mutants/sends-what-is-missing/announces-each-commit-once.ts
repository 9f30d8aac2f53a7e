/** Sends each `leaderCommit` only once, so a follower that restarts in an idle cluster applies nothing (§5.3). */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  sendEntries(state: State & { announced?: Record<string, number> }, peer, world) {
    const isNew = state.announced?.[peer] !== state.commitIndex;
    state.announced = { ...state.announced, [peer]: state.commitIndex };
    mainPath.sendEntries(isNew ? state : { ...state, commitIndex: 0 }, peer, world);
  },
};
