/** A leader refuses a candidate with a newer term and an outdated log, and continues to lead in the old term (§6). */
import { type Election, lastIndex, lastTerm } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  disregards({ role, log, currentTerm }, from, { lastLogIndex, lastLogTerm }, world) {
    const isOutdated = lastLogTerm < lastTerm(log) || (lastLogTerm === lastTerm(log) && lastLogIndex < lastIndex(log));
    if (role.kind !== 'leader' || !isOutdated) return false;
    world.send(from, { kind: 'RequestVoteReply', term: currentTerm, voteGranted: false });
    return true;
  },
};
