/** Leaves out the adjustments if the sum is below a millisecond, although that sum is above 0. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../../coordinates.ts';

export const coordinates: Coordinates = {
  ...reference,
  distance(a, b) {
    const sum = reference.distance(a, b);
    return sum >= 0.001 ? sum : reference.distance({ ...a, adjustment: 0 }, { ...b, adjustment: 0 });
  },
};
