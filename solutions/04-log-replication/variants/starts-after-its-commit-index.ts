/** Safe. A new leader begins after `commitIndex`, and sends the next entry after each success. After a restart, this is the whole log. */
import type { Replication } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    mainPath.onElected(state, world);
    if (state.role.kind === 'leader')
      for (const peer of state.peers) state.role.nextIndex[peer] = state.commitIndex + 1;
  },

  sendEntries(state, peer, world) {
    if (state.role.kind === 'leader')
      mainPath.sendEntries({ ...state, log: state.log.slice(0, state.role.nextIndex[peer]) }, peer, world);
  },

  onAppendEntriesReply(state, from, message, world) {
    if (state.role.kind !== 'leader') return;
    const { matchIndex } = state.role;
    const before = matchIndex[from];
    mainPath.onAppendEntriesReply(state, from, message, world);
    if (matchIndex[from] !== before && message.matchIndex < state.log.length)
      logReplication.sendEntries(state, from, world);
  },
};
