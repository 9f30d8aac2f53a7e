/** Joins the session and `seq` without a separator. Write 1 of s11 then looks like write 11 of s1, and is confirmed but not applied. */
import type { KeyValue } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    const { command } = entry;
    if (command.kind !== 'write' || command.id.session === null) return mainPath.apply(state, entry, index, world);
    const id = { ...command.id, session: command.id.session + command.id.seq };
    mainPath.apply(state, { ...entry, command: { ...command, id } }, index, world);
  },
};
