/** Raises the time of a write only if the stored time is greater than the clock, and not if both are equal. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../../consistency.ts';

export const consistency: Consistency = {
  ...reference,

  onEventualPut(state, client, { id, key, value }, world) {
    const stored = state.entries[key];
    const isAhead = stored !== undefined && (stored.time > world.now || stored.writer === state.me);
    state.entries[key] = { value, time: isAhead ? Math.max(stored.time + 1, world.now) : world.now, writer: state.me };
    world.send(client, { kind: 'Reply', id, value: null });
  },
};
