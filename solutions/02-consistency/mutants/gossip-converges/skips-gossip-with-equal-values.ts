/** Ignores a newer version with the same value. The stored time stays old, so an older write can replace the value. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  onGossip(state, from, gossip, world) {
    const changed = Object.entries(gossip.entries).filter(([key, { value }]) => state.entries[key]?.value !== value);
    reference.onGossip(state, from, { ...gossip, entries: Object.fromEntries(changed) }, world);
  },
};
