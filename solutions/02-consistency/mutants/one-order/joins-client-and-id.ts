/** Joins client and id without a separator, so two different writes can look the same. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,
  onForward(state, from, forward, world) {
    const name = forward.write.client + forward.write.id;
    if (!state.ordered.some(({ client, id }) => client + id === name)) reference.onForward(state, from, forward, world);
  },
};
