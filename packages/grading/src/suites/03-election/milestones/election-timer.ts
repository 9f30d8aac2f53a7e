/**
 * §5.2: tests which events restart the election timer. Only the time of the next election counts, not the calls to
 * `setTimer`.
 */
import type { Millis } from '@weekend/protocol';
import {
  type Election,
  electionTimeout,
  emptyMachine,
  heartbeatInterval,
  type Message,
  membersAt,
  type Term,
} from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { isExcused } from '../../../check.ts';
import { withOddInput } from '../../../scenario.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { earliestTimers, type RandomChoices } from '../../../test-node.ts';
import { standing } from '../../raft/check.ts';
import { heartbeat, heartbeatRefused, refusal, requestVote, three, vote } from '../../raft/messages.ts';
import { check, failure } from '../check.ts';
import { maxElectionWait, startsElectionWithin, timeout } from '../election-timeouts.ts';
import { handlers } from '../node.ts';
import {
  type ElectionScenario,
  isLeader,
  makeCandidate,
  makeLeader,
  type Node,
  once,
  runElectionScenarios,
  type TestNodes,
} from '../test-nodes.ts';
import type { IrrelevantEvent, RestartEvent } from '../texts/timer.en.ts';
import {
  isNotInterrupted,
  keepsWaitingOn,
  type Restart,
  restarts,
  type TimerRule,
  timerHistories,
  timerRules,
  waitsAfter,
} from '../timer-rules.ts';

export const electionTimer: MilestoneTest<Election> = (stage, randomOptions) =>
  runElectionScenarios(stage, handlers, [
    once((testNodes) => hearsHeartbeats(testNodes.follower(three, withShortTimeouts), 100, heartbeatInterval)),
    ...[[1], [1, 2, 3, 3]].flatMap((log) => timerRules.map((rule) => withLog(rule, log))),
    ...irrelevantMessages.flatMap(([event, message]) => roles.map((role) => keepsWaiting(role, event, message))),
    everyHeartbeatCounts,
    once((testNodes) => isNotInterrupted(testNodes.follower(three, withShortTimeouts))),
    once(leadsASecondTime),
    isDeposedTwice,
    ...deposals.flatMap((depose) => [false, true].map((firesFirst) => aDeposedLeaderWaits(depose, firesFirst))),
    aLoserWaits,
    ...[manyElectionsLater, everyNodeWaitsAnotherTime].map(once),
    everyTimeAnotherTime,
    ...[...restarts, threeHeartbeats, stepsDown].map(waitsRandomlyAfter),
    ...timerHistories(randomOptions),
    ...[true, false].flatMap((isCommitted) => timerStarts.map((start) => once(withLongLog(start, isCommitted)))),
    withOddInput('sender', theOnlyVoterStepsDown),
    once(withOddInput('writing', writesASnapshot)),
  ]);

const four = ['n1', 'n2', 'n3', 'n4'];
const withShortTimeouts = { term: 5, randomChoices: earliestTimers };

const withLog =
  (rule: TimerRule, log: readonly number[]): ElectionScenario =>
  (testNodes) =>
    rule(testNodes.follower(four, { term: 5, log }));

/** A busy leader sends messages more often than once per heartbeat interval. Each of them delays the election. */
const everyHeartbeatCounts: ElectionScenario = (testNodes) => {
  let previous = 0;
  for (const count of [12, 13, 14]) {
    const n1 = testNodes.follower(three, withShortTimeouts);
    hearsHeartbeats(n1, count, 8);
    const heardAt = n1.now;
    // A node may also note the heartbeat and extend its timer later, as long as it waits for a full timeout.
    const isFullTimeout = nextElectionAt(n1) - heardAt >= Math.min(electionTimeout.min, timeout(n1));
    check(isFullTimeout || n1.now !== previous, 'heartbeat-without-effect', { node: 'n1' });
    previous = n1.now;
  }
};

const roles = ['follower', 'follower-with-leader', 'candidate'] as const;

/** Messages of n2 that must not restart the timer of a node in `term`. */
const irrelevantMessages: readonly (readonly [IrrelevantEvent, (term: Term) => Message])[] = [
  ['same-vote', vote],
  ['old-leader', (term) => heartbeat(term - 1, 'n2')],
  ['old-candidate', (term) => requestVote(term - 1, 'n2')],
  ['late-replies', (term) => vote(term - 1)],
  ['late-replies', (term) => refusal(term - 1)],
  ['late-replies', heartbeatRefused],
];

const keepsWaiting =
  (role: (typeof roles)[number], only: IrrelevantEvent, message: (term: Term) => Message): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes[role === 'candidate' ? role : 'follower'](four, { term: 5, log: [1] });
    if (role === 'follower-with-leader') n1.hears('n2', heartbeat(5, 'n2'));
    const { currentTerm } = n1.state;
    keepsWaitingOn(n1, only, () => n1.hears('n2', message(currentTerm)));
  };

/**
 * A leader that steps down must start its election timer, whatever message ended its leadership, and even if the timer
 * fired while it was the leader.
 */
const aDeposedLeaderWaits =
  (depose: (term: Term) => Message, firesFirst: boolean): ElectionScenario =>
  (testNodes) => {
    const n1 = testNodes.leader(three, { term: 3 });
    if (firesFirst) n1.fires('election');
    n1.hears('n2', depose(n1.state.currentTerm + 1));
    // §6: a leader may disregard a RequestVote and stay the leader.
    if (!isLeader(n1)) waits(n1, 'stepped-down');
  };

/** The newer term comes from a learner. No other node can start an election. */
const theOnlyVoterStepsDown: ElectionScenario = (testNodes) => {
  const n1 = testNodes.already('leader', ['n1'], { term: 3 });
  n1.fires('election');
  n1.hears('n2', heartbeatRefused(n1.state.currentTerm + 1));
  check(isLeader(n1) || n1.timers.has('election'), 'no-timer', standing(n1.state));
};

/** A node may delay its election until the snapshot is written, but then it still needs a timer. */
const writesASnapshot: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 3, log: [1] });
  const request = { lastIndex: 1, lastTerm: 1, members: membersAt(n1.state).members, machine: emptyMachine() };
  Object.assign(n1.state, {
    commitIndex: 1,
    lastApplied: 1,
    writing: { request, chunks: [], next: { field: 0, item: 0 } },
  });
  n1.fires('election');
  delete n1.state.writing;
  makeCandidate(n1);
};

const deposals = [heartbeatRefused, (term: Term) => heartbeat(term, 'n2'), (term: Term) => requestVote(term, 'n2')];

const isDeposedTwice: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 3 });
  for (let times = 0; times < 2; times++) {
    makeCandidate(n1);
    makeLeader(n1);
    n1.fires('election');
    n1.hears('n2', heartbeatRefused(n1.state.currentTerm + 1));
    waits(n1, 'stepped-down');
  }
};

const leadsASecondTime: ElectionScenario = (testNodes) => {
  const n1 = testNodes.leader(three, withShortTimeouts);
  n1.hears('n2', heartbeatRefused(n1.state.currentTerm + 1));
  isNotInterrupted(n1);
};

const aLoserWaits: ElectionScenario = (testNodes) => {
  const n1 = testNodes.candidate(three, { term: 3 });
  n1.hears('n2', heartbeat(n1.state.currentTerm, 'n2'));
  waits(n1, 'lost-election');
  makeCandidate(n1);
  n1.hears('n2', heartbeatRefused(n1.state.currentTerm + 1));
  waits(n1, 'newer-term');
};

/** One hour. A timeout that doubles without a limit is much longer after 100 elections. */
const maxWaitWithoutLeader: Millis = 3_600_000;

/**
 * A node may wait longer after each failed election, but must not wait forever. Once there was a leader, the timeouts must be short
 * again.
 */
const manyElectionsLater: ElectionScenario = (testNodes) => {
  const n1 = testNodes.follower(three, { term: 100_000 });
  for (let election = 0; election < 100; election++) makeCandidate(n1);
  isNotTooLong(n1, false, maxWaitWithoutLeader);
  n1.hears('n2', heartbeat(n1.state.currentTerm, 'n2'));
  isNotTooLong(n1, true, maxElectionWait);
  makeCandidate(n1);
  isNotTooLong(n1, true, maxElectionWait);
};

function isNotTooLong(node: Node, hadLeader: boolean, most: Millis, history = {}): void {
  const wait = Math.round(timeout(node));
  check(wait <= most, 'timeout-too-long', {
    node: node.me,
    elections: 100,
    hadLeader,
    timeout: wait,
    most,
    ...history,
  });
}

/** §5.2: split votes must not repeat forever. Twenty nodes with different random numbers need different timeouts. */
const everyNodeWaitsAnotherTime: ElectionScenario = (testNodes) => {
  const waits = twentyDraws().map((randomChoices) => elections(testNodes, randomChoices, 5));
  for (let election = 0; election < 5; election++) {
    differ(waits.map((each) => each[election] as number));
  }
};

const everyTimeAnotherTime: ElectionScenario = (testNodes) => {
  for (const randomChoices of twentyDraws().slice(0, 3)) {
    const times = elections(testNodes, randomChoices, 30);
    const values = { node: 'n1', timeout: Math.round(times[0] ?? 0), times: times.length };
    check(new Set(times).size > 1, 'constant-timeout', values);
  }
};

/** Each event that restarts the timer must choose a random timeout. */
const waitsRandomlyAfter =
  ({ to, happens }: Omit<Restart, 'event'>): ElectionScenario =>
  (testNodes) => {
    const times: Millis[] = [];
    let event = {};
    for (const randomChoices of twentyDraws()) {
      const n1 = testNodes[to](four, { term: 5, log: [1], randomChoices });
      const due = n1.timers.get('election');
      happens(n1);
      event = n1.lastEvent;
      // A leader may run its timer at a fixed interval, and keep it running when it steps down.
      if (to === 'leader' && due === n1.timers.get('election')) return;
      const heardAt = n1.now;
      times.push(Math.round(nextElectionAt(n1) - heardAt));
      if (new Set(times).size > 1) return;
    }
    differ(times, to === 'leader', event);
  };

const threeHeartbeats = { to: 'follower', happens: (node: Node) => hearsHeartbeats(node, 3, 1) } as const;
const stepsDown = { to: 'leader', happens: (node: Node) => node.hears('n2', heartbeatRefused(100)) } as const;

const timerStarts: readonly Omit<Restart, 'event'>[] = [
  { to: 'follower', happens: (node) => node.hears('n2', heartbeat(5, 'n2')) },
  {
    to: 'follower',
    happens: (node) => node.hears('n2', requestVote(6, 'n2', { lastLogIndex: 20_000, lastLogTerm: 5 })),
  },
  { to: 'follower', happens: makeCandidate },
  stepsDown,
];

/** A cluster that has many entries must still elect a leader in time. After a restart, a node does not know that they are committed. */
const withLongLog =
  ({ to, happens }: Omit<Restart, 'event'>, isCommitted: boolean): ElectionScenario =>
  (testNodes) => {
    testNodes.checksHandlers = false;
    const n1 = testNodes[to](three, { term: 5 });
    const entries = 10_000;
    Object.assign(n1.state, {
      log: Array(entries).fill({ term: 1, command: { kind: 'no-op' } }),
      ...(isCommitted && { commitIndex: entries, lastApplied: entries }),
    });
    happens(n1);
    isNotTooLong(n1, false, maxElectionWait, { elections: 0, entries });
  };

function hearsHeartbeats(node: Node, count: number, gap: Millis): void {
  let heard = node.lastEvent;
  const hasStarted = startsElectionWithin(node, count * gap, gap - 1, () => {
    node.hears('n2', heartbeat(5, 'n2'));
    heard = node.lastEvent;
  });
  if (hasStarted) throw failure('timer-not-restarted', { node: node.me, event: 'heartbeat' }).at(heard);
}

function nextElectionAt(node: Node): Millis {
  startsElectionWithin(node, maxElectionWait);
  return node.now;
}

/** Fails if all times are equal. Nodes with equal timeouts would split their votes again and again. */
function differ(times: readonly number[], isDeposed = false, event: object = {}): void {
  if (new Set(times).size > 1) return;
  const failed = failure('same-timeout', { nodes: times.length, timeout: Math.round(times[0] ?? 0), isDeposed });
  if (!isExcused(failed)) throw failed.at(event);
}

const twentyDraws = (): RandomChoices[] =>
  Array.from({ length: 20 }, (_, seed) => {
    const random = new Random(seed, 'timeouts');
    return {
      delay: (min, max) => min + ((max - min) * random.below(1000)) / 1000,
      draw: (options) => random.below(options),
    };
  });

/** Returns the times between the elections of a node that receives no replies. */
function elections(testNodes: TestNodes, randomChoices: RandomChoices, count: number): number[] {
  const n1 = testNodes.follower(three, { randomChoices });
  n1.fires('election');
  return Array.from({ length: count }, () => {
    const wait = timeout(n1);
    n1.fires('election');
    return wait;
  });
}

function waits(node: Node, event: RestartEvent): void {
  check(node.timers.has('election'), 'no-timer', standing(node.state));
  waitsAfter(node, event);
  makeCandidate(node);
}
