/** The tests of stage 10, in the order in which students write the code. */
import type { Coordinates } from '@weekend/gossip';
import type { MilestoneTests } from '../../suite.ts';
import { adjustment } from './milestones/adjustment.ts';
import { cloudRegions } from './milestones/cloud-regions.ts';
import { confidence } from './milestones/confidence.ts';
import { distance } from './milestones/distance.ts';
import { height, spring } from './milestones/force.ts';
import { invalidData } from './milestones/invalid-data.ts';
import { latencyFilter } from './milestones/latency-filter.ts';
import { randomDirection } from './milestones/random-direction.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Coordinates, typeof en> = {
  distance,
  spring,
  'random-direction': randomDirection,
  height,
  confidence,
  'invalid-data': invalidData,
  'latency-filter': latencyFilter,
  adjustment,
  'cloud-regions': cloudRegions,
};
