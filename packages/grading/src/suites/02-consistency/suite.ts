/** The milestones of stage 02, one per file, in the order in which students write the code. */
import type { Consistency } from '@weekend/consistency';
import type { MilestoneTests } from '../../suite.ts';
import { causalDelivery } from './milestones/causal-delivery.ts';
import { gossipConverges } from './milestones/gossip-converges.ts';
import { isLinearizable } from './milestones/is-linearizable.ts';
import { localReads } from './milestones/local-reads.ts';
import { newestVersion } from './milestones/newest-version.ts';
import { oneOrder } from './milestones/one-order.ts';
import { sessionsKept } from './milestones/session-guarantees.ts';
import { strongestModel } from './milestones/strongest-model.ts';
import { throughThePrimary } from './milestones/through-the-primary.ts';
import { vectorClocks } from './milestones/vector-clocks.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Consistency, typeof en> = {
  'newest-version': newestVersion,
  'gossip-converges': gossipConverges,
  'vector-clocks': vectorClocks,
  'causal-delivery': causalDelivery,
  'session-guarantees': sessionsKept,
  'one-order': oneOrder,
  'local-reads': localReads,
  'through-the-primary': throughThePrimary,
  'strongest-model': strongestModel,
  'is-linearizable': isLinearizable,
};
