/** The milestones of stage 05, one per file, in the order in which students write the code. */

import { notWritten } from '@weekend/protocol';
import { replaceHandlers } from '@weekend/protocol/internal/replace-handlers';
import { featuresOf, type KeyValue, type KvFeature } from '@weekend/raft';
import { blameLaterSteps } from '../../later-steps.ts';
import { withStepNotes } from '../../step-notes.ts';
import type { MilestoneTest, MilestoneTests } from '../../suite.ts';
import { mixedCas, mixedFlags, mixedLists, mixedReads } from './further/mixed-requests.ts';
import { addRepeatedTests } from './further/repeated-tests.ts';
import { answeredWhenApplied } from './milestones/answered-when-applied.ts';
import { compareAndSet } from './milestones/compare-and-set.ts';
import { confirmedReads } from './milestones/confirmed-reads.ts';
import { defaultReads } from './milestones/default-reads.ts';
import { exactlyOnce } from './milestones/exactly-once.ts';
import { fiveNodes } from './milestones/five-nodes.ts';
import { histories } from './milestones/histories.ts';
import { indexes } from './milestones/indexes.ts';
import { leadershipLost } from './milestones/leadership-lost.ts';
import { lists } from './milestones/lists.ts';
import { newLeaderReads } from './milestones/new-leader-reads.ts';
import { points } from './milestones/points.ts';
import { sameStateMachine } from './milestones/same-state-machine.ts';
import { staleReadStory } from './milestones/stale-read-story.ts';
import { staleReads } from './milestones/stale-reads.ts';
import { forgetsWriter, waitsWithReads } from './milestones/step-notes.ts';
import { transactions } from './milestones/transactions.ts';
import type { en } from './texts/en.ts';

/**
 * Runs a test as if the stage still refused these features, as the stub does. The test then avoids them, so a mistake in one of
 * them cannot fail an earlier step.
 */
const without =
  (...features: KvFeature[]) =>
  (test: MilestoneTest<KeyValue>): MilestoneTest<KeyValue> =>
  (stage, ...options) => {
    const onRequest: KeyValue['onRequest'] = (state, from, request, ...others) => {
      const refused = featuresOf(request.ask).find((feature) => features.includes(feature));
      return refused ? notWritten(refused) : stage.onRequest(state, from, request, ...others);
    };
    return test({ ...replaceHandlers(stage, (_, run) => run), onRequest }, ...options);
  };

/** Default reads stay on the main path, because a plain get of the HTTP API is a default read. */
const mainPathFilter = without('flags', 'list', 'delete-tree', 'cas');
const beforeLists = without('list', 'delete-tree', 'cas');
const beforeCas = without('cas');

const ownTests: MilestoneTests<KeyValue, typeof en> = {
  'stale-reads': mainPathFilter(staleReads),
  'answered-when-applied': withStepNotes(mainPathFilter(answeredWhenApplied), forgetsWriter),
  'exactly-once': mainPathFilter(exactlyOnce),
  'same-state-machine': mainPathFilter(sameStateMachine),
  'new-leader-reads': withStepNotes(mainPathFilter(newLeaderReads), waitsWithReads),
  'leadership-lost': mainPathFilter(leadershipLost),
  'confirmed-reads': mainPathFilter(confirmedReads),
  histories: mainPathFilter(histories),
  'five-nodes': mainPathFilter(fiveNodes),
  indexes: beforeLists(indexes),
  'lists-and-deletes': beforeCas(lists),
  'compare-and-set': compareAndSet,
  'default-reads': defaultReads,
  'stale-read-story': staleReadStory,
  transactions,
};

export const tests = addRepeatedTests(
  blameLaterSteps(ownTests, { onElected: 'new-leader-reads', onDeposed: 'leadership-lost' }),
  {
    indexes: beforeLists(mixedFlags),
    'lists-and-deletes': beforeCas(mixedLists),
    'compare-and-set': mixedCas,
    'default-reads': mixedReads,
  },
  points,
);
