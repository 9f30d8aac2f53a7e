/** §5.3: tests that a leader repairs the log of every follower, whatever it contains and whatever the network does. */

import type { Address } from '@weekend/protocol';
import type { AppendEntriesReply, Replication, Term } from '@weekend/raft';
import type { MilestoneTest } from '../../../suite.ts';
import { names, three } from '../../raft/messages.ts';
import type { FollowerBehaviour } from '../correct-followers.ts';
import { fillLog } from '../fill-log.ts';
import { type LeaderChecker, leaderWithRule } from '../leader-checker.ts';
import { leaderHistories } from '../leader-history.ts';
import { runMemberChanges } from '../member-changes.ts';
import {
  handlersOf,
  type ReplicationScenario,
  runReplicationScenarios,
  type TestNodes,
  withoutHandlerChecks,
  withSleep,
} from '../test-nodes.ts';

export const repairsLogs: MilestoneTest<Replication> = (stage, randomOptions) =>
  runReplicationScenarios(stage, handlersOf.leader, [
    ...followers.map((log) => catchesUp(log, { hints: log.length % 2 === 0 })),
    ...manners.flatMap((manner) => followers.map((log) => withoutHandlerChecks(catchesUp(log, manner)))),
    ...manners.map(messagesAreLost),
    withSleep(messagesAreLost({})),
    ...manners.map(answersAreLost),
    aRefusalComesAgain,
    refusalsOfAnEmptyLog,
    answersTheWrongWayRound,
    anAnswerOfAnOlderTerm,
    ...[missesThousandsOfEntries, differsInManyEntries, oneIsAway, refusesFarFromTheEnd].map(withoutHandlerChecks),
    ...['n2', 'n3'].map(oneStopsDuringItsRepair),
    twoNodesTogether,
    // The conflicting term begins at index 1, and the leader has fewer entries of it.
    catchesUp([1, 1, 1, 1, 1, 1, 1], { hints: true }),
    ...[{}, { most: 2 }].map(missesCommittedEntries).map(withoutHandlerChecks),
    ...leaderHistories(randomOptions, 'messages'),
  ]) ?? runMemberChanges(stage, 'messages');

const among = leaderWithRule('messages');

const own = [1, 1, 1, 4, 4, 5, 5];

/** The logs of followers that a leader can encounter, from Figure 7. */
const followers: readonly (readonly Term[])[] = [
  [],
  [1],
  [1, 1, 1],
  [1, 1, 1, 4, 4, 5],
  [1, 1, 1, 4, 4, 5, 5, 5, 5],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  [1, 1, 1, 4, 4, 4, 4],
  [2, 2, 2, 2],
];

const manners: readonly FollowerBehaviour[] = [{}, { hints: true }, { matchIndexOfNo: -1 }, { matchIndexOfNo: 6 }];

const catchesUp =
  (log: readonly Term[], manner: FollowerBehaviour): ReplicationScenario =>
  (testNodes) => {
    const leader = against(testNodes, log, manner);
    for (const value of ['a', 'b']) replicates(leader, value);
  };

const messagesAreLost =
  (manner: FollowerBehaviour): ReplicationScenario =>
  (testNodes) => {
    const leader = against(testNodes, [1, 1], manner);
    leader.bringsUpToDate();
    for (const value of ['a', 'b', 'c']) {
      leader.asks(value);
      leader.rounds(2, []);
    }
    leader.bringsUpToDate();
  };

/** The follower has appended the entries, but its reply is lost. */
const answersAreLost =
  (manner: FollowerBehaviour): ReplicationScenario =>
  (testNodes) => {
    const leader = against(testNodes, own, manner);
    leader.bringsUpToDate();
    for (const value of ['a', 'b']) {
      leader.asks(value);
      leader.heartbeat();
      for (const message of leader.taken('n2')) leader.peer('n2').answer(message);
    }
    replicates(leader, 'c');
  };

/** An old refusal arrives ten times after the logs already match. */
export const aRefusalComesAgain: ReplicationScenario = (testNodes) => {
  const leader = against(testNodes, [1, 1, 1, 2]);
  leader.bringsUpToDate();
  for (const value of ['a', 'b']) {
    refuses(leader, 10);
    replicates(leader, value);
  }
  refuses(leader, 10);
  leader.rests();
};

/** Many refusals arrive, but the leader cannot go back further than to the first entry. */
const refusalsOfAnEmptyLog: ReplicationScenario = (testNodes) => {
  const leader = against(testNodes, []);
  refuses(leader, 3 * own.length);
  leader.bringsUpToDate();
};

const answersTheWrongWayRound: ReplicationScenario = (testNodes) => {
  const leader = against(testNodes, [1]);
  leader.bringsUpToDate();
  const answers: AppendEntriesReply[] = [];
  for (const value of ['a', 'b', 'c']) {
    leader.asks(value);
    leader.heartbeat();
    for (const message of leader.taken('n2')) answers.push(leader.peer('n2').answer(message));
  }
  for (const answer of answers.toReversed()) leader.reply('n2', answer);
  replicates(leader, 'd');
};

/** The replies describe logs of an earlier term. Both logs were longer then. */
const anAnswerOfAnOlderTerm: ReplicationScenario = (testNodes) => {
  const leader = against(testNodes, [1, 1]);
  leader.acknowledges('n2', own.length, { term: 4 });
  leader.bringsUpToDate();
  leader.acknowledges('n2', 0, { term: 4, success: false });
  leader.acknowledges('n2', 0, { term: 4, success: false, conflict: { term: null, index: 3 * own.length } });
  replicates(leader, 'a');
};

/** n3 needs entries that were committed without it, before and after the election. */
const missesCommittedEntries =
  (manner: FollowerBehaviour): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, three, own, { term: 6, committed: own.length, logs: [own, [1]], ...manner });
    leader.asks('a');
    leader.bringsUpToDate(['n2']);
    leader.bringsUpToDate(['n3']);
  };

/**
 * The missing entries do not fit into one message of a leader that limits their number. A leader that sends only a few at
 * a time does not have to finish here, but it must continue.
 */
const missesThousandsOfEntries: ReplicationScenario = (testNodes) => {
  const leader = against(testNodes, own);
  leader.bringsUpToDate();
  fillLog(leader, 2_100);
  const { log } = leader.node.state;
  const follower = leader.peer('n2');
  const beats = (count: number) => {
    for (let beat = 0; beat < count && follower.log.length < log.length; beat++) {
      leader.heartbeat();
      for (const message of leader.taken('n2')) leader.reply('n2', follower.answer(message));
    }
  };
  beats(5);
  const before = follower.log.length;
  beats(5);
  if (follower.log.length <= before && before < log.length) leader.bringsUpToDate(['n2'], 20);
};

/** The first refusal arrives after thousands of commands. The leader does not have to finish here, but it must try another index. */
const refusesFarFromTheEnd: ReplicationScenario = (testNodes) => {
  const leader = among(testNodes, names(2), [1, 1], { logs: [[1]] });
  fillLog(leader, 2_100);
  const follower = leader.peer('n2');
  const tried = new Set<number>();
  for (let beat = 0; beat < 5; beat++) {
    leader.heartbeat();
    for (const message of leader.taken('n2')) {
      const reply = follower.answer(message);
      if (reply.success || tried.add(message.prevLogIndex).size > 1) return;
      leader.reply('n2', reply);
    }
  }
  leader.bringsUpToDate(['n2'], 20);
};

/** The follower does not explain its refusals, so the leader may need one message for each of these entries. */
const differsInManyEntries: ReplicationScenario = (testNodes) => {
  const many = (term: Term) => Array.from({ length: 105 }, () => term);
  among(testNodes, names(2), [1, ...many(5)], { term: 6, logs: [[1, ...many(4)]] }).bringsUpToDate();
};

/** An unreachable follower must not delay the others. It gets the missing entries when it is back. */
const oneIsAway: ReplicationScenario = (testNodes) => {
  const logs = [1, 2].map((term) => [1, term]);
  const leader = among(testNodes, three, own, { term: 6, logs });
  for (let i = 0; i < 40; i++) {
    leader.asks(`${i}`);
    leader.round(['n2']);
  }
  leader.bringsUpToDate(['n2']);
  // The follower stays unreachable for many heartbeats. The leader must continue to retry.
  leader.rounds(30, ['n2']);
  leader.bringsUpToDate();
};

/** A follower refuses a message and then becomes unreachable. The leader must still repair the other one. */
const oneStopsDuringItsRepair =
  (stopped: Address): ReplicationScenario =>
  (testNodes) => {
    const leader = among(testNodes, three, own, { term: 6, logs: Array(2).fill([1, 2]) });
    leader.round([stopped]);
    leader.bringsUpToDate(leader.node.peers.filter((peer) => peer !== stopped));
  };

/** The leaders of two clusters run in one process. They must not share what they know about their followers. */
export const twoNodesTogether: ReplicationScenario = (testNodes) => {
  const leaders = [
    among(testNodes, three, own, { term: 6 }),
    among(testNodes, three.toReversed(), [1, 1], { term: 6 }),
  ];
  for (const leader of leaders) replicates(leader, 'a');
  for (const leader of leaders) leader.rests();
};

const against = (testNodes: TestNodes, log: readonly Term[], manner: FollowerBehaviour = {}): LeaderChecker =>
  among(testNodes, names(2), own, { term: 6, logs: [log], ...manner });

function replicates(leader: LeaderChecker, value: string): void {
  leader.asks(value);
  leader.bringsUpToDate();
}

function refuses(leader: LeaderChecker, copies: number): void {
  for (let copy = 0; copy < copies; copy++) leader.acknowledges('n2', 0, { success: false });
}
