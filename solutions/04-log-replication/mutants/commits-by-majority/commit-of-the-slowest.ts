/** Limits `leaderCommit` to the slowest follower, so no follower commits while one node is down (§5.3). */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const commitIndex = Math.min(state.commitIndex, ...Object.values(state.role.matchIndex));
    mainPath.sendEntries({ ...state, commitIndex }, peer, world);
  },
};
