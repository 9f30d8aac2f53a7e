/** The tests of stage 10, in the order in which students write the code. */
import type { Coordinates } from '@weekend/gossip';
import type { MilestoneTests } from '../suite.ts';
import { adjustment } from './adjustment.ts';
import { cloudRegions } from './cloud-regions.ts';
import { confidence } from './confidence.ts';
import { distance } from './distance.ts';
import { height, spring } from './force.ts';
import { invalidData } from './invalid-data.ts';
import { latencyFilter } from './latency-filter.ts';
import { randomDirection } from './random-direction.ts';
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
