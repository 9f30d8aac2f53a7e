/** Keeps `nextIndex` above its snapshot, so a follower that is far behind never receives the snapshot (§7). */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    const { role, snapshot } = state;
    const isAtSnapshot = role.kind === 'leader' && snapshot && (role.nextIndex[from] ?? 1) - 1 <= snapshot.lastIndex;
    if (message.success || !isAtSnapshot) mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
