/** Never lowers `lastLogIndex`, so it can win without committed entries after its log became shorter (§5.4.1). */
import type { Election, State } from '@weekend/raft';
import { election as reference } from '../../election.ts';

export const election: Election = {
  ...reference,

  onElectionTimeout(state: State & { longest?: number }, world) {
    const { log } = state;
    state.longest = Math.max(state.longest ?? 0, log.length);
    state.log = [...log, ...Array(state.longest - log.length).fill(log.at(-1))];
    reference.onElectionTimeout(state, world);
    state.log = log;
  },
};
