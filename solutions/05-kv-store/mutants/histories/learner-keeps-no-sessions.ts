/** Keeps no sessions while it is a learner. Later, only this node executes a retry again (§8). */
import { type KeyValue, membersAt } from '@weekend/raft';
import { kvStore as mainPath } from '../../main-path.ts';

export const kvStore: KeyValue = {
  ...mainPath,

  apply(state, entry, index, world) {
    mainPath.apply(state, entry, index, world);
    if (membersAt(state).members.learners.includes(state.me)) state.kv.machine.sessions = [];
  },
};
