/** Copies the number of each confirmation to `applied`. After swapped confirmations, a new write gets a used number and is lost. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  onReplicated(state, from, replicated, world) {
    reference.onReplicated(state, from, replicated, world);
    if (replicated.view === state.view.number) state.applied = replicated.number;
  },
};
