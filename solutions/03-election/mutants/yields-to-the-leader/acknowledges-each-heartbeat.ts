/** Acknowledges each heartbeat itself. The leader then counts entries that this follower does not have (§5.3). */
import { type Election, lastIndex } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onLeaderHeard(state, leader, term, world) {
    reference.onLeaderHeard(state, leader, term, world);
    if (term < state.currentTerm) return;
    world.send(leader, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex(state.log) });
  },
};
