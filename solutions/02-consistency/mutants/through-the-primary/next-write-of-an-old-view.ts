/** Applies a late write of the dead primary if the write has the next number. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  onReplicate(state, from, replicate, world) {
    const { view } = state;
    state.view = { ...view, number: replicate.view, backup: state.me };
    reference.onReplicate(state, from, replicate, world);
    state.view = view;
  },
};
