/** Replies to a Put with its value. */
import type { Consistency } from '@weekend/consistency';
import { consistency as reference } from '../consistency.ts';

export const consistency: Consistency = {
  ...reference,
  onEventualPut(state, client, { id, key, value }, world) {
    state.entries[key] = { value, time: Math.max(world.now, (state.entries[key]?.time ?? 0) + 1), writer: state.me };
    world.send(client, { kind: 'Reply', id, value });
  },
};
