/** §5.2: checks for one node which events restart its election timer. The node may have any history. */

import { heartbeatInterval } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { standing } from '../raft/check.ts';
import { emptyLog, heartbeat, heartbeatRefused, names, ofKind, refusal, requestVote } from '../raft/messages.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { check, failure } from './check.ts';
import { startsElectionWithin, timeout } from './election-timeouts.ts';
import { isLeader, makeCandidate, makeLeader, type Node, stillLeads, type TestNodes } from './test-nodes.ts';
import type { IrrelevantEvent, RestartEvent } from './texts/timer.en.ts';
import { checkVoteGranted, checkVoteRefused } from './vote-checks.ts';

/**
 * Checks one rule. The node is a follower in a cluster of four, has a log, and has neither voted nor received a heartbeat in this
 * term.
 */
export type TimerRule = (node: Node) => void;

/** The end of a log that is at least as up to date as the logs of these tests. */
const upToDate = { lastLogIndex: 4, lastLogTerm: 3 };

export interface Restart {
  event: RestartEvent;
  to: 'follower' | 'candidate' | 'leader';
  happens(node: Node): void;
}

const hearsLeader = (termsAhead: number) => (node: Node) =>
  node.hears('n2', heartbeat(node.state.currentTerm + termsAhead, 'n2'));
const grantsVote = (termsAhead: number) => (node: Node) =>
  checkVoteGranted(node, requestVote(node.state.currentTerm + termsAhead, 'n2', upToDate));

/** Events that must restart the timer. */
export const restarts: readonly Restart[] = [
  { event: 'heartbeat', to: 'follower', happens: hearsLeader(0) },
  { event: 'new-leader', to: 'follower', happens: hearsLeader(1) },
  { event: 'lost-election', to: 'candidate', happens: hearsLeader(0) },
  { event: 'new-leader', to: 'candidate', happens: hearsLeader(1) },
  { event: 'vote', to: 'follower', happens: grantsVote(0) },
  { event: 'vote', to: 'follower', happens: grantsVote(1) },
  {
    event: 'vote',
    to: 'follower',
    // The node has refused another candidate of the same term, and has heard an outdated leader.
    happens(node) {
      const term = node.state.currentTerm + 1;
      checkVoteRefused(node, requestVote(term, 'n3', emptyLog));
      node.hears('n4', heartbeat(term - 2, 'n4'));
      checkVoteGranted(node, requestVote(term, 'n2', upToDate));
    },
  },
  { event: 'vote', to: 'candidate', happens: grantsVote(1) },
];

/** The event happens just before the timer fires. */
const restartsFor =
  ({ event, to, happens }: Restart): TimerRule =>
  (node) => {
    if (to === 'candidate') makeCandidate(node);
    node.now += timeout(node) - 2;
    happens(node);
    waitsAfter(node, event);
    mustStand(node);
  };

/** Fails if the node starts an election soon after its last event. */
export function waitsAfter(node: Node, event: RestartEvent): void {
  const { me, lastEvent } = node;
  if (startsElectionWithin(node, heartbeatInterval))
    throw failure('timer-not-restarted', { node: me, event }).at(lastEvent);
}

/** Refused votes and requests of other candidates do not delay the next election. */
const ignoresRefusals: TimerRule = (node) => {
  makeCandidate(node);
  keepsWaitingOn(node, 'refusals', () => {
    node.hears('n3', refusal(node.state.currentTerm));
    node.hears('n4', requestVote(node.state.currentTerm, 'n4', upToDate));
  });
};

const ignoresRefusedCandidate: TimerRule = (node) => {
  const term = node.state.currentTerm + 1;
  checkVoteGranted(node, requestVote(term, 'n2', upToDate));
  keepsWaitingOn(node, 'refused-candidate', () => checkVoteRefused(node, requestVote(term, 'n3', upToDate)));
};

/**
 * A request from a candidate with an outdated log must not restart the timer. Otherwise, this candidate could prevent
 * all elections although it cannot win.
 */
const ignoresOutdatedLog: TimerRule = (node) => {
  let term = node.state.currentTerm;
  keepsWaitingOn(node, 'outdated-log', () => {
    term += 1;
    node.hears('n3', requestVote(term, 'n3', emptyLog));
  });
};

/** A leader does not start an election. Its election timer may run, as long as it has no effect. */
export const isNotInterrupted: TimerRule = (node) => {
  makeCandidate(node);
  makeLeader(node);
  const { currentTerm } = node.state;
  for (let beat = 0; beat < 100; beat++) {
    if (timeIsUp(node)) node.fires('election');
    else node.fires('heartbeat');
    stillLeads(node, currentTerm, 'timer');
    const asked = ofKind('RequestVote', node.sent).length + ofKind('PreVote', node.sent).length;
    check(asked === 0, 'leader-asked-for-votes', { node: node.me, term: currentTerm });
  }
};

const timeIsUp = ({ timers }: Node): boolean => {
  const never = Number.POSITIVE_INFINITY;
  return (timers.get('election') ?? never) <= (timers.get('heartbeat') ?? never) && timers.has('election');
};

export const timerRules: readonly TimerRule[] = [
  ...restarts.map(restartsFor),
  ignoresRefusals,
  ignoresRefusedCandidate,
  ignoresOutdatedLog,
  isNotInterrupted,
];

/** Repeats an event that must not restart the timer, ten times per timeout. The node must still start an election. */
export function keepsWaitingOn(node: Node, only: IrrelevantEvent, happens: () => void): void {
  const longest = timeout(node);
  const hasStarted = startsElectionWithin(node, 3 * longest, longest / 10, happens);
  check(hasStarted || isLeader(node) || node.timers.has('election'), 'no-timer', standing(node.state));
  // A candidate that counts one vote several times becomes the leader. The milestone `majority` reports this.
  check(hasStarted || isLeader(node), 'timer-restarted', { node: node.me, ms: Math.round(3 * longest), only });
}

/** Fails if the node waits forever when it receives no messages. */
function mustStand(node: Node): void {
  const silence = 4 * timeout(node);
  check(startsElectionWithin(node, silence), 'silent-leader', { node: node.me, ms: Math.round(silence) });
}

/** Checks one rule after random earlier events: the node can have won and lost elections, and followed several leaders. */
export const timerHistories = (options: RandomOptions): RandomScenario<TestNodes>[] =>
  randomScenarios(options, { label: 'timer history, event', seedsPerRun: 2, events: 8 }, (testNodes, randoms, run) => {
    const node = testNodes.follower(names(4), { term: 5, log: [1, 3] });
    node.state.commitIndex = 1;
    for (const random of randoms) someEvent(node, random);
    new Random(run.seed, 'timer rule').pick(timerRules)(node);
  });

/** Something happens in the current or in a new term. Then the node sees a newer term and is a follower again. */
function someEvent(node: Node, random: Random): void {
  const peer = random.pick(node.peers);
  const newer = node.state.currentTerm + 1;
  const kind = random.pick(['heartbeat', 'stands', 'wins', 'votes', 'crash']);
  if (kind === 'heartbeat') node.hears(peer, heartbeat(newer, peer));
  if (kind === 'stands' || kind === 'wins') makeCandidate(node);
  if (kind === 'wins') makeLeader(node);
  if (kind === 'votes') checkVoteGranted(node, requestVote(newer, peer, upToDate));
  if (kind === 'crash') node.crashes();
  node.hears(peer, heartbeatRefused(node.state.currentTerm + 1));
}
