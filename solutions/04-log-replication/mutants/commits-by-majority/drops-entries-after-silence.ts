/** Removes its unconfirmed entries after 1.5 s without a reply. The next entry reuses an index and a term, so the logs differ. */
import { type Replication, type State, termAt } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

type WithTime = State['role'] & { repliedAt?: number };

export const logReplication: Replication = {
  ...mainPath,

  onCommand(state, command, world) {
    const role = state.role as WithTime;
    if (role.kind === 'leader' && world.now - (role.repliedAt ?? world.now) > 1_500) {
      const kept = Math.max(state.commitIndex, ...Object.values(role.matchIndex));
      if (termAt(state.log, kept) === state.currentTerm) state.log.length = kept;
    }
    return mainPath.onCommand(state, command, world);
  },

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind === 'leader') (state.role as WithTime).repliedAt = world.now;
    mainPath.onAppendEntriesReply(state, from, message, world);
  },
};
