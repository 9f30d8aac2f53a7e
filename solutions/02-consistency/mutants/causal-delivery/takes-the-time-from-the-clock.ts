/** Gives a new version the time of the clock, even if the stored version has a higher one. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,
  onCausalPut(state, client, put, world) {
    delete state.entries[put.key];
    reference.onCausalPut(state, client, put, world);
  },
};
