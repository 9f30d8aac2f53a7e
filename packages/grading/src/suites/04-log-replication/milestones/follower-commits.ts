/** §5.3, Figure 2 "AppendEntries RPC", receiver 5: tests which entries a follower considers committed and applies. */
import type { Replication } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { everyPair, part, receives } from '../follower-tables.ts';
import { handlersOf, runReplicationScenarios, withSleep } from '../test-nodes.ts';

export const followerCommits: MilestoneTest<Replication> = (stage) =>
  runReplicationScenarios(stage, handlersOf.follower, [
    withTheEntries,
    aTailThatNobodyChecked,
    neverBack,
    aLeaderThatKnowsLess,
    aTermThatIsOver,
    notByItself,
    withSleep(neverBack),
    ...everyPair('commit', (leader) => [1, leader.length]),
  ]);

const withTheEntries = receives('commit', { term: 4 }, [
  part([1, 1, 5], { prev: 0, count: 2, commit: 0 }),
  part([1, 1, 5], { prev: 2, commit: 2 }),
  part([1, 1, 5], { prev: 3, commit: 3 }),
]);

/** The leader's entry 2 is committed, but the follower has another entry at this index. */
const aTailThatNobodyChecked = receives('commit', { term: 4, log: [1, 2, 2] }, [
  part([1, 4, 4, 5], { prev: 4, commit: 3 }),
  part([1, 4, 4, 5], { prev: 1, count: 0, commit: 3 }),
  part([1, 4, 4, 5], { prev: 1, count: 1, commit: 3 }),
  part([1, 4, 4, 5], { prev: 2, commit: 3 }),
  part([1, 4, 4, 5], { prev: 4, commit: 3 }),
]);

/** An older message with a lower commit index arrives late. */
const neverBack = receives('commit', { term: 4, log: [1, 1] }, [
  part([1, 1, 5, 5], { prev: 2, count: 1, commit: 1 }),
  part([1, 1, 5, 5], { prev: 2, commit: 4 }),
  part([1, 1, 5, 5], { prev: 2, count: 1, commit: 1 }),
  part([1, 1, 5, 5], { prev: 0, count: 1, commit: 4 }),
  part([1, 1, 5, 5], { prev: 4, commit: 0 }),
]);

/** A new leader can know a lower commit index than its followers. */
const aLeaderThatKnowsLess = receives('commit', { term: 4, log: [1, 1, 4] }, [
  part([1, 1, 4], { term: 4, leader: 'n3', prev: 3, commit: 3 }),
  part([1, 1, 4], { prev: 3, commit: 1 }),
  part([1, 1, 4, 5], { prev: 3, commit: 1 }),
]);

const aTermThatIsOver = receives('commit', { term: 5, log: [1, 1, 4] }, [
  part([1, 1, 3], { term: 3, leader: 'n3', prev: 2, count: 0, commit: 2 }),
  part([1, 1, 3], { term: 4, leader: 'n3', prev: 2, count: 0, commit: 2 }),
]);

/** An entry is not committed when it arrives, because it can still be overwritten. */
const notByItself = receives('commit', { term: 4 }, [
  part([4, 4, 4], { term: 4, leader: 'n3', prev: 0 }),
  part([4, 5], { prev: 1 }),
  part([4, 5], { prev: 2, commit: 2 }),
]);
