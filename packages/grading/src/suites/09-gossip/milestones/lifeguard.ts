/**
 * Lifeguard (Dadgar, Phillips, Currey, 2017): tests that a slow member waits longer before it accuses others, that a
 * suspect is informed of the suspicion at once, and that more accusers give the suspect less time.
 */

import { type Membership, probeInterval } from '@weekend/gossip';
import { NotWritten } from '@weekend/protocol';
import { StageError } from '../../../stage-errors.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import {
  type GossipScenario,
  hearsUpdates,
  type Node,
  names,
  probes,
  probesWell,
  runGossipScenarios,
  sentUpdates,
  statusOf,
  timePasses,
  update,
} from '../test-members.ts';

const needed = ['onProbe', 'onPing', 'onAck', 'onUpdate', 'onSuspicionTimeout', 'selectUpdates'] as const;

/** Reports a stage that has no part of Lifeguard as not written. */
export const lifeguard: MilestoneTest<Membership> = (stage) => {
  const parts = [doubtsItself, doubtsItselfWhenAccused, tellsTheSuspect, needsLessTimeWithMoreAccusers];
  const violations = parts.map((scenario) => runGossipScenarios(stage, needed, [scenario]));
  if (!violations.includes(undefined))
    throw new StageError(new NotWritten('not written yet: Lifeguard', { handler: 'Lifeguard' }));
  return (
    violations.find((violation) => violation !== undefined) ??
    runGossipScenarios(stage, needed, [countsEachAccuserOnce, forwardsFurtherAccusers])
  );
};

const doubtsItself: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(12));
  probesWell(n1);
  // A probe has failed when the next one begins.
  for (let failed = 0; failed <= 3; failed++) probes(n1);
  const slow = periodOf(n1);
  check(slow > 1, 'no-doubt', { node: n1.me, reason: 'probes-failed', periods: slow });
  for (let period = 0; period < 12; period++) probesWell(n1);
  probesWell(n1);
  check(periodOf(n1) === 1, 'doubts-for-ever', { node: n1.me, periods: periodOf(n1) });
};

const doubtsItselfWhenAccused: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(12));
  hearsUpdates(n1, 'n2', update('suspect', 'n1', 1, 'n2'));
  n1.fires('probe');
  check(periodOf(n1) > 1, 'no-doubt', { node: n1.me, reason: 'accused', periods: periodOf(n1) });
};

/**
 * A member must inform the suspect of the suspicion, even if it has already sent this update as often as necessary to the others.
 */
const tellsTheSuspect: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(25));
  hearsUpdates(n1, 'n3', update('suspect', 'n2', 1, 'n3'));
  for (let sequence = 1; sequence < 100; sequence++) n1.hears('n4', { kind: 'ping', sequence });
  // The first message to the suspect has no other updates. Newer updates would fill the second one.
  for (const others of [[], names(25).slice(5)]) {
    n1.hears('n2', { kind: 'ping', sequence: 100, updates: others.map((name) => update('suspect', name, 1, 'n3')) });
    const isSent = sentUpdates(n1).some(
      (each) => each.kind === 'suspect' && each.member === 'n2' && each.incarnation === 1,
    );
    check(isSent, 'suspect-not-told', { node: n1.me, member: 'n2' });
  }
};

const needsLessTimeWithMoreAccusers: GossipScenario = (testNodes) => {
  const first = secondsToLive(testNodes.member(names(12)), ['n1']);
  const last = secondsToLive(testNodes.member(names(12)), ['n1', 'n4', 'n5']);
  check(last < first, 'more-accusers-change-nothing', { node: 'n1', member: 'n2', first, last });
};

const countsEachAccuserOnce: GossipScenario = (testNodes) => {
  const once = secondsToLive(testNodes.member(names(12)), ['n1']);
  const repeated = secondsToLive(testNodes.member(names(12)), ['n1', 'n1', 'n1', 'n1']);
  check(repeated === once, 'accuser-counts-twice', { node: 'n1', member: 'n2', once, repeated });
};

/**
 * A member must also forward the suspicion of a second and a third accuser. The other members need it to calculate
 * how much time the suspect has.
 */
const forwardsFurtherAccusers: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(12));
  hearsUpdates(n1, 'n3', update('suspect', 'n2', 1, 'n3'));
  for (const accuser of ['n4', 'n5']) {
    n1.hears('n6', { kind: 'ping', sequence: 1, updates: [update('suspect', 'n2', 1, accuser)] });
    const isForwarded = sentUpdates(n1).some((each) => each.kind === 'suspect' && each.from === accuser);
    check(isForwarded, 'accuser-not-forwarded', { node: n1.me, member: 'n2', accuser });
  }
};

/** Returns how long the silent n2 stays a suspect. `accusers` must include n1, because its probes of n2 fail. */
function secondsToLive(node: Node, accusers: readonly string[]): number {
  for (const accuser of accusers) hearsUpdates(node, 'n3', update('suspect', 'n2', 1, accuser));
  let seconds = 0;
  for (; seconds < 60 && statusOf(node, 'n2') === 'suspect'; seconds++) timePasses(node, 1_000, 'n2');
  return seconds;
}

/** Returns how many normal periods the member waits until its next probe. */
const periodOf = (node: Node): number => Math.round(((node.timers.get('probe') ?? 0) - node.now) / probeInterval);
