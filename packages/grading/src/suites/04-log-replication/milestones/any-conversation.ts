/**
 * §5.3: tests one follower with many leaders. Their messages arrive late, repeatedly and in any order, and the follower
 * crashes in between.
 */

import type { AppendEntries, Replication } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { withOddInput } from '../../../scenario.ts';
import type { MilestoneTest, RandomOptions } from '../../../suite.ts';
import { names } from '../../raft/messages.ts';
import { randomScenarios } from '../../raft/random-runs.ts';
import { entriesBetween } from '../entries.ts';
import { FollowerChecker, type FollowerRule } from '../follower-checker.ts';
import { part, receives } from '../follower-tables.ts';
import { type LeaderTerm, randomLeaderTerms } from '../leader-terms.ts';
import { handlersOf, type ReplicationScenario, runReplicationScenarios, type TestNodes } from '../test-nodes.ts';

export const anyConversation: MilestoneTest<Replication> = (stage, randomOptions) =>
  runReplicationScenarios(stage, handlersOf.follower, [
    ...['n3', 'n2'].map(sameShapeInTwoTerms),
    withOddInput('sender', sameShapeInTwoTerms('n9')),
    ...conversations(randomOptions, 'commit', 2),
  ]);

/** The leaders of two terms send the same number of entries after the same previous entry. */
const sameShapeInTwoTerms = (leader: string): ReplicationScenario =>
  receives('commit', {}, [part([1, 2], { term: 2, prev: 0 }), part([1, 3], { term: 3, leader, prev: 0 })]);

const runs = { label: 'conversation, event', events: 25 };

/** Only every tenth scenario checks the handlers, because this check takes most of its time. */
const inspectEvery = 10;

/** Creates one scenario for every `seedsPerRun` seeds. */
export function conversations(options: RandomOptions, rule: FollowerRule, seedsPerRun: number) {
  return randomScenarios<TestNodes>(options, { ...runs, seedsPerRun }, (testNodes, randoms, run) => {
    testNodes.checksHandlers = run.position % inspectEvery === 0;
    const reigns = randomLeaderTerms(new Random(run.seed, 'reigns'), ['n2', 'n3', 'n4'], 6);
    const n1 = new FollowerChecker(testNodes.follower(names(4)), rule);
    for (const [i, random] of randoms.entries()) {
      const now = Math.floor(((run.numbers[i] as number) * reigns.length) / runs.events);
      if (random.happens(0.05)) n1.crashes();
      n1.hears(forRule(rule, someMessage(reigns, now, random)));
    }
  });
}

/**
 * Returns a random message, usually of the current leader, sometimes of an earlier one. It contains a part of the
 * leader's log, and its commit index.
 */
function someMessage(reigns: readonly LeaderTerm[], now: number, random: Random): AppendEntries {
  const { term, leader, log, committed } = reigns[random.happens(0.8) ? now : random.below(now + 1)] as LeaderTerm;
  const prev = random.between(0, log.length);
  const count = random.happens(0.3) ? 0 : random.between(0, log.length - prev);
  return entriesBetween(log, { term, leader, prev, count, commit: random.between(committed.before, committed.after) });
}

/** Limits `leaderCommit`, so that a mistake with `commitIndex` does not fail the milestones about replies and entries. */
function forRule(rule: FollowerRule, message: AppendEntries): AppendEntries {
  if (rule === 'commit') return message;
  const most = rule === 'log' ? message.prevLogIndex + message.entries.length : 0;
  return { ...message, leaderCommit: Math.min(message.leaderCommit, most) };
}
