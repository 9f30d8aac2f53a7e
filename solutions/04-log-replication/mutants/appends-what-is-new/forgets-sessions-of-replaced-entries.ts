/** Removes the session of each replaced entry. If the entry was a retry, only this node applies the next retry. */
import { entriesAfter, type Replication, sorted, termAt } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onAppendEntries(state, from, message, world) {
    const before = entriesAfter(state.log, state.commitIndex);
    const start = state.commitIndex;
    mainPath.onAppendEntries(state, from, message, world);
    for (const [i, { term, command }] of before.entries())
      if (termAt(state.log, start + i + 1) !== term && command.kind === 'write' && command.id.session !== null)
        sorted.remove(state.kv.machine.sessions, command.id.session);
  },
};
