/** Takes `sorted[1]`, which does not exist at the first ping. The position becomes NaN without a division by 0. */
import type { Coordinates } from '@weekend/gossip';
import { lastTimes, withRules } from '../../mutant-helpers.ts';

export const coordinates: Coordinates = withRules({
  filter: (state, from, seconds) => lastTimes(state, from, seconds, 3).toSorted((a, b) => a - b)[1] as number,
});
