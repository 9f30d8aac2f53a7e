/** Refuses commands while 5,000 entries are not committed. After a restart with a longer log, the cluster never commits again. */
import { lastIndex, type Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onCommand: (state, command, world) =>
    lastIndex(state.log) - state.commitIndex >= 5_000 ? null : mainPath.onCommand(state, command, world),
};
