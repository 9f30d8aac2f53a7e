/**
 * Safe. Source: erikgrinaker/toydb, src/raft/node.rs. Restarts the timer in every newer term, but not for a vote, and keeps one
 * timeout for a term. Ignores requests of older terms.
 */
import type { Election } from '@weekend/raft';
import { oneTimeoutPerTerm, withRestart } from '../../design-helpers.ts';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...oneTimeoutPerTerm,

  onRequestVote(state, from, message, world) {
    const withoutTimer = withRestart(world, () => {});
    if (message.term === state.currentTerm) reference.onRequestVote(state, from, message, withoutTimer);
  },
};
