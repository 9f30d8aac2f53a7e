/** A former leader refuses each shorter log while its own entries end its log. Two nodes can then refuse each other forever. */
import { type Election, lastTerm, type State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

type WithTerm = State & { ledTerm?: number };

export const election: Election = {
  ...reference,

  onNewerTerm(state: WithTerm, term, world) {
    if (state.role.kind === 'leader') state.ledTerm = state.currentTerm;
    reference.onNewerTerm(state, term, world);
  },

  onRequestVote(state: WithTerm, from, message, world) {
    const isRefused = state.ledTerm === lastTerm(state.log) && message.lastLogIndex < state.log.length;
    reference.onRequestVote(state, from, isRefused ? { ...message, lastLogTerm: 0 } : message, world);
  },
};
