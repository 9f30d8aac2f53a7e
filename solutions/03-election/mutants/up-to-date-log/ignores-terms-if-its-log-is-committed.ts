/** A voter whose whole log is committed accepts an older last term, so the new leader can lose a write (§5.4.1). */
import { type Election, lastTerm } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onRequestVote(state, from, message, world) {
    const isIgnored = state.commitIndex === state.log.length && message.lastLogTerm < lastTerm(state.log);
    reference.onRequestVote(state, from, isIgnored ? { ...message, lastLogTerm: message.term } : message, world);
  },
};
