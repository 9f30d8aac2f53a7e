/** Treats a time of 0 as missing. */
import type { Coordinates } from '@weekend/gossip';
import { coordinates as reference } from '../coordinates.ts';

export const coordinates: Coordinates = {
  ...reference,
  onRoundTrip: (state, from, other, seconds, choose) =>
    seconds ? reference.onRoundTrip(state, from, other, seconds, choose) : undefined,
};
