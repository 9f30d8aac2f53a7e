/** A correct file after step 1. `npm run stubs` generates it. */

import { type Coordinates, maxError, minHeight } from '@weekend/gossip';
import { notWritten } from '@weekend/protocol';

export const coordinates: Coordinates = {
  distance(a, b) {
    const difference = a.vector.map((x, i) => x - (b.vector[i] ?? 0));
    const length = Math.hypot(...difference);
    // A height is the delay of a member's own link. Each packet crosses both links, so the heights add up.
    const plain = length + a.height + b.height;
    const total = plain + a.adjustment + b.adjustment;
    // Adjustments can be negative, but a round trip cannot.
    return total > 0 ? total : plain;
  },

  applyForce: () => notWritten('applyForce – move a coordinate away from another one, or towards it'),
  onRoundTrip: () => notWritten('onRoundTrip – improve the coordinate of this member with a measured round trip'),
};
