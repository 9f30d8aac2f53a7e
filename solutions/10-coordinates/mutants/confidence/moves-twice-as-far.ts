/** Uses the factor 0.5 for the force. */
import type { Coordinates } from '@weekend/gossip';
import { withRules } from '../../mutant-helpers.ts';

export const coordinates: Coordinates = withRules({ step: 0.5 });
