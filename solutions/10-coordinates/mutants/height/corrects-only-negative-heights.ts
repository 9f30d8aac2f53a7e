/** Accepts a height between 0 and `minHeight`. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../../coordinates.ts';

export const coordinates: Coordinates = {
  ...reference,
  applyForce(own, force, other, choose) {
    const moved = reference.applyForce(own, force, other, choose);
    const length = Math.hypot(...own.vector.map((x, i) => x - (other.vector[i] as number)));
    const height = own.height + (force * (own.height + other.height)) / length;
    return height > 0 && height < moved.height ? { ...moved, height } : moved;
  },
};
