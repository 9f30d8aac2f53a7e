/** Safe. `onElected` appends a no-op, and at once sends all entries that are not committed. */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    if (state.role.kind !== 'leader') return;
    mainPath.onElected(state, world);
    for (const peer of state.peers) state.role.nextIndex[peer] = state.commitIndex + 1;
    mainPath.onCommand(state, { kind: 'no-op' }, world);
    for (const peer of state.peers) mainPath.sendEntries(state, peer, world);
  },
};
