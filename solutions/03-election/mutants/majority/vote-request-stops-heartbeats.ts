/** Stops the heartbeat timer at each RequestVote. A late request then silences the leader that has won (§5.2). */
import type { Election } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    world.clearTimer('heartbeat');
    reference.onRequestVote(state, from, message, world);
  },
};
