/**
 * §8, "Client interaction": tests that the results of all clients are linearizable, under random faults of the network,
 * clocks and machines.
 */

import type { KeyValue } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { tryAllStages } from '../../raft/all-stages/try-all-stages.ts';
import { tryHistories } from '../../raft/random-histories.ts';
import { anyRequests } from '../any-requests/scenarios.ts';
import { runScenarios } from '../cluster.ts';
import { forReads } from '../node.ts';

export const histories: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  tryHistories(stage, { ...randomOptions, seeds: Math.ceil(randomOptions.seeds * 0.35) }) ??
  tryHistories(
    stage,
    { ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 20) },
    { startsWithoutSession: true },
  ) ??
  runScenarios(stage, forReads, anyRequests(randomOptions, 4, 'retries', 'reads', 'step-downs')) ??
  tryAllStages('keyValue', stage, randomOptions);
