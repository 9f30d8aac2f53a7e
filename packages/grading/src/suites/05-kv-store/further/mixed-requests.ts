/**
 * The tests of earlier steps that a further milestone repeats with its own kind of request, such as a retry of a `cas`.
 * A milestone repeats only tests that are worth at least its own points, so a mistake costs no more here than it would there.
 */
import type { KeyValue } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { anyLog } from '../any-log.ts';
import { runScenarios } from '../cluster.ts';
import { runFollowerScenarios } from '../follower.ts';
import { mixedWrites } from '../milestones/answered-when-applied.ts';
import { confirmedLists } from '../milestones/confirmed-reads.ts';
import { mixedRetries } from '../milestones/exactly-once.ts';
import { histories } from '../milestones/histories.ts';
import { flagsOfClients } from '../milestones/indexes.ts';
import { readsToo } from '../milestones/leadership-lost.ts';
import { deletesWithCas } from '../milestones/lists.ts';
import { listsOfNewLeader } from '../milestones/new-leader-reads.ts';
import { sameStateMachine } from '../milestones/same-state-machine.ts';
import { forReads, forWrites } from '../node.ts';

export const mixedFlags: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runFollowerScenarios(stage, forWrites, anyLog(randomOptions, { sessions: true })) ??
  runScenarios(stage, { ...forWrites, tested: ['flags'] }, [flagsOfClients]);

export const mixedLists: MilestoneTest<KeyValue> = (stage, randomOptions) =>
  runScenarios(stage, forWrites, [...mixedWrites, ...mixedRetries]) ??
  runFollowerScenarios(stage, forWrites, anyLog(randomOptions, { sessions: true, trees: true })) ??
  runScenarios(stage, forReads, [...confirmedLists, readsToo]);

export const mixedCas: MilestoneTest<KeyValue> = async (stage, randomOptions, environment) =>
  runScenarios(stage, forWrites, [...mixedWrites, ...mixedRetries]) ??
  runFollowerScenarios(stage, forWrites, [deletesWithCas, ...anyLog(randomOptions, { trees: true })]) ??
  (await sameStateMachine(stage, randomOptions, environment)) ??
  histories(stage, { ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 3) }, environment);

export const mixedReads: MilestoneTest<KeyValue> = (stage) => runScenarios(stage, forReads, listsOfNewLeader);
