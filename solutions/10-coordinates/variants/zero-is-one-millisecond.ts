/** Replaces a time of 0 by 0.001 instead of 0.000001. */
import type { Coordinates } from '@weekend/gossip';
import { lastTimes, median, withRules } from '../mutant-helpers.ts';

export const coordinates: Coordinates = withRules({
  filter: (state, from, seconds) => median(lastTimes(state, from, seconds, 3)) || 0.001,
});
