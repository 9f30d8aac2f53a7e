/** Safe. Renews a table in `role` when the number of peers changes, because the voters change one at a time. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithTable = State['role'] & { size?: number; table: Record<string, { isContacted: boolean }> };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    const role = state.role as WithTable;
    if (role.size !== state.peers.length)
      role.table = Object.fromEntries(state.peers.map((peer) => [peer, { isContacted: false }]));
    role.size = state.peers.length;
    mainPath.onElected(state, world);
  },

  sendEntries(state, peer, world) {
    if (state.role.kind === 'leader')
      Object.assign((state.role as WithTable).table[peer] as object, { isContacted: true });
    mainPath.sendEntries(state, peer, world);
  },
};
