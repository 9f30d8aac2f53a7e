/** Sends a shorter copy of each no-op, so the next leader has lost all locks (§5.4.3). */
import type { Entry, Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  sendEntries(state, peer, world) {
    const log = state.log.map(
      ({ term, command }): Entry => ({
        term,
        command: command.kind === 'no-op' && command.lock ? { kind: 'no-op' } : command,
      }),
    );
    mainPath.sendEntries({ ...state, log }, peer, world);
  },
};
