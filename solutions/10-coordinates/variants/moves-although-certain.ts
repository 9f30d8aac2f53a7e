/** Uses the weight 0.5 if both errors are 0. */
import type { Coordinates } from '@weekend/gossip';
import { withRules } from '../mutant-helpers.ts';

export const coordinates: Coordinates = withRules({
  weight: (own, other) => (own.error === other.error ? 0.5 : own.error / (own.error + other.error)),
});
