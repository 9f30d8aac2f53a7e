/** Drops a Put if a pending write of another client has the same key and value. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  onPrimaryPut(state, client, put, world) {
    const isPending = state.pending.some((each) => each.put.key === put.key && each.put.value === put.value);
    if (!isPending) reference.onPrimaryPut(state, client, put, world);
  },
};
