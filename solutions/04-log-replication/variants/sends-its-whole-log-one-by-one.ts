/** Safe but slow. A new leader starts at entry 1, and sends one entry per heartbeat. */
import { entriesAfter, type Replication, termAt } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

export const logReplication: Replication = {
  ...mainPath,

  onElected(state, world) {
    mainPath.onElected(state, world);
    if (state.role.kind === 'leader') for (const peer of state.peers) state.role.nextIndex[peer] = 1;
  },

  sendEntries(state, peer, world) {
    if (state.role.kind !== 'leader') return;
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
      entries: entriesAfter(state.log, prevLogIndex, 1),
      leaderCommit: state.commitIndex,
    });
  },
};
