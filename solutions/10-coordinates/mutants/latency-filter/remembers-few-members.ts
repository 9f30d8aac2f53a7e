/** Keeps the times of only 32 members, so the filter has no effect in a large cluster. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../../coordinates.ts';

export const coordinates: Coordinates = {
  ...reference,
  onRoundTrip(state, from, other, seconds, choose) {
    reference.onRoundTrip(state, from, other, seconds, choose);
    state.latencies = Object.fromEntries(Object.entries(state.latencies).slice(-32));
  },
};
