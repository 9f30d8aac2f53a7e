/** Sends `leaderCommit` only to a follower that has the whole log, so followers apply nothing during steady writes (§5.3). */
import { lastIndex, type Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  sendEntries(state, peer, world) {
    const hasAll = state.role.kind === 'leader' && state.role.matchIndex[peer] === lastIndex(state.log);
    mainPath.sendEntries(hasAll ? state : { ...state, commitIndex: 0 }, peer, world);
  },
};
