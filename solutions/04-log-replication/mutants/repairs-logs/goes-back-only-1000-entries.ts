/** Ignores a refusal that is over 1,000 entries before the end of its log. Such a follower never catches up. */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntriesReply(state, from, message, world) {
    const next = state.role.kind === 'leader' ? (state.role.nextIndex[from] ?? 1) : 1;
    if (message.success || state.log.length - next < 1_000) mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
