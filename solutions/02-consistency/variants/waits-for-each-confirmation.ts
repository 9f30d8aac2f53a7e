/** The primary counts a confirmation only for the write that it names, but completes the writes in the order of their numbers. */
import type { Consistency, PrimaryState } from '@weekend/consistency';
import { consistency as confirmsEachWrite } from './confirms-each-write.ts';

export const consistency: Consistency = {
  ...confirmsEachWrite,

  onReplicated(state: PrimaryState & { confirmed?: number[] }, from, replicated, world) {
    if (replicated.view !== state.view.number) return;
    state.confirmed = [...(state.confirmed ?? []), replicated.number];
    let number = state.applied;
    while (state.confirmed.includes(number + 1)) number += 1;
    confirmsEachWrite.onReplicated(state, from, { ...replicated, number }, world);
  },
};
