/** Keeps a conflicting entry if it contains the same write. The follower then confirms an entry that has another term. */

import { findDifference } from '@weekend/protocol';
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntries(state, from, message, world) {
    const entries = message.entries.map((entry, i) => {
      const own = state.log[message.prevLogIndex + i];
      return own?.command.kind === 'write' && !findDifference(own.command, entry.command, '') ? own : entry;
    });
    mainPath.onAppendEntries(state, from, { ...message, entries }, world);
  },
};
