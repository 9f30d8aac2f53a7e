/** A correct file after step 2. `npm run stubs` generates it. */

import { type Coordinate, type CoordinateState, type Coordinates, maxError, minHeight } from '@weekend/gossip';
import { notWritten } from '@weekend/protocol';

export const coordinates: Coordinates = {
  distance(a, b) {
    const raw = rawDistance(a, b);
    const corrected = raw + a.adjustment + b.adjustment;
    return corrected > 0 ? corrected : raw;
  },

  applyForce(own, force, other, choose) {
    const difference = own.vector.map((x, i) => x - (other.vector[i] as number));
    const length = Math.hypot(...difference);
    return {
      ...own,
      vector: own.vector.map((x, i) => x + (force * (difference[i] as number)) / length),
    };
  },

  onRoundTrip: () => notWritten('onRoundTrip – improve the coordinate of this member with a measured round trip'),
};

const rawDistance = (a: Coordinate, b: Coordinate): number =>
  Math.hypot(...a.vector.map((x, i) => x - (b.vector[i] as number))) + a.height + b.height;
