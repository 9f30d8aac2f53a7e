/** Returns the height of the other member if both have the same position. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../../coordinates.ts';

export const coordinates: Coordinates = {
  ...reference,

  applyForce(own, force, other, choose) {
    const moved = reference.applyForce(own, force, other, choose);
    return own.vector.every((x, i) => x === other.vector[i]) ? { ...moved, height: other.height } : moved;
  },
};
