/** Uses a time of at least 0.001, because clocks count whole milliseconds. */
import type { Coordinates } from '@weekend/gossip';
import { lastTimes, median, withRules } from '../mutant-helpers.ts';

export const coordinates: Coordinates = withRules({
  filter: (state, from, seconds) => Math.max(median(lastTimes(state, from, seconds, 3)), 0.001),
});
