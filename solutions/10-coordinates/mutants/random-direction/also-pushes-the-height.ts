/** Adds the force to the height, once for each member, if the positions are equal, so a pull makes the height negative. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../../coordinates.ts';

export const coordinates: Coordinates = {
  ...reference,
  applyForce(own, force, other, choose) {
    const moved = reference.applyForce(own, force, other, choose);
    return own.vector.every((x, i) => x === other.vector[i]) ? { ...moved, height: own.height + 2 * force } : moved;
  },
};
