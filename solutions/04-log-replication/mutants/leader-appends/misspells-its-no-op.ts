/** Appends a command of an unknown kind, which the leader cannot send to any follower. */
import type { Command, Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    mainPath.onElected(state, world);
    mainPath.onCommand(state, { kind: 'noop' } as unknown as Command, world);
  },
};
