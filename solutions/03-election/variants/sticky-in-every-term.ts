/** Ignores a RequestVote shortly after a heartbeat, even if it has seen a newer term since (§6). */
import { type Election, electionTimeout } from '@weekend/raft';
import { election as reference } from '../election.ts';

export const election: Election = {
  ...reference,

  disregards: ({ lastContact }, _from, _message, { now }) =>
    lastContact !== null && now < lastContact + electionTimeout.min,
};
