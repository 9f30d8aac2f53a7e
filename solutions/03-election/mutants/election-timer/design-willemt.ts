/**
 * Safe. Source: willemt/raft, src/raft_server.c. While its leader is alive, refuses all other candidates and keeps its term.
 * Restarts the timer in every newer term, and keeps one timeout for a term. Forgets its leader when it votes.
 * Left out: there, a single node leads without an election.
 */
import { type Election, electionTimeout } from '@weekend/raft';
import { knownLeader, oneTimeoutPerTerm, refuseVote } from '../../design-helpers.ts';

export const election: Election = {
  ...oneTimeoutPerTerm,

  disregards(state, from, _message, world) {
    const { role, lastContact } = state;
    const isAlive = role.kind === 'leader' || (lastContact !== null && world.now - lastContact < electionTimeout.min);
    const hasOtherLeader = isAlive && (knownLeader(state) ?? from) !== from;
    if (hasOtherLeader) refuseVote(state, from, world);
    return hasOtherLeader;
  },

  onRequestVote(state, from, message, world) {
    oneTimeoutPerTerm.onRequestVote(state, from, message, world);
    if (message.term === state.currentTerm && state.votedFor === from) state.role = { kind: 'follower', leader: null };
  },
};
