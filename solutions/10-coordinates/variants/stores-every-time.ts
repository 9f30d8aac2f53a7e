/** Uses the last three times, but never removes the older ones. */
import type { Coordinates } from '@weekend/gossip';
import { lastTimes, median, withRules } from '../mutant-helpers.ts';

export const coordinates: Coordinates = withRules({
  filter: (state, from, seconds) => median(lastTimes(state, from, seconds, Infinity).slice(-3)),
});
