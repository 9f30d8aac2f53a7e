/**
 * §4.2: tests that a suspect has time to refute, and that only the member itself can do this, with a higher incarnation
 * than that of the accusation.
 */
import { type Membership, probeInterval, type Status, statuses } from '@weekend/gossip';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { crashesAndPauses } from '../crashes-and-pauses.ts';
import {
  type GossipScenario,
  hearsUpdates,
  type Node,
  names,
  runGossipScenarios,
  statusOf,
  timePasses,
  update,
  view,
} from '../test-members.ts';

export const refutation: MilestoneTest<Membership> = (stage, randomOptions) =>
  runGossipScenarios(
    stage,
    ['onUpdate', 'onSuspicionTimeout'],
    [
      refutesEachAccusation,
      ignoresOldAccusations,
      ...statuses.map((before) => diesAfterSuspicion(8, before)),
      // In a cluster of two, no third member can confirm the suspicion.
      diesAfterSuspicion(2, 'alive'),
      ...['n3', 'n1'].map(isDeadWithoutRefutation),
      givesEachIncarnationItsTime,
      endsEachSuspicionSeparately,
      diesDespiteRepetitions,
      diesAfterOwnProbe,
    ],
  ) ?? crashesAndPauses(stage, randomOptions);

const refutesEachAccusation: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  for (const [kind, incarnation] of [
    ['suspect', 1],
    ['dead', 6],
    ['suspect', 7],
    ['suspect', 20],
    ['dead', 21],
    ['left', 22],
    ['left', 100],
  ] as const) {
    hearsUpdates(n1, 'n2', update(kind, 'n1', incarnation, 'n3'));
    const own = view(n1, 'n1') ?? { status: 'unknown', incarnation: 0 };
    const isRefuted = own.status === 'alive' && own.incarnation > incarnation;
    const values = { node: n1.me, kind, accused: incarnation, status: own.status, incarnation: own.incarnation };
    check(isRefuted, 'not-refuted', values);
  }
};

/** An old accusation must not raise the incarnation again. Otherwise, old messages would raise it forever. */
const ignoresOldAccusations: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  hearsUpdates(n1, 'n2', update('suspect', 'n1', 9, 'n3'));
  const before = view(n1, 'n1')?.incarnation ?? 0;
  for (const kind of statuses) hearsUpdates(n1, 'n2', update(kind, 'n1', 9, 'n3'), update(kind, 'n1', 4, 'n3'));
  hearsUpdates(n1, 'n2', update('alive', 'n1', before, 'n1'), update('alive', 'n1', 2, 'n1'));
  const after = view(n1, 'n1')?.incarnation ?? 0;
  check(after === before, 'refuted-again', { node: n1.me, accused: 9, before, after });
};

/**
 * The member is suspected twice, with a refutation in between. It gets its full time again. With Lifeguard, a failed probe of n1
 * starts a stopped timer again, unless n1 is already the `accuser`.
 */
const isDeadWithoutRefutation =
  (accuser: string): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(8));
    hearsUpdates(n1, 'n3', update('suspect', 'n2', 1, 'n3'));
    hearsUpdates(n1, 'n4', update('alive', 'n2', 2, 'n2'));
    timePasses(n1, mostTime);
    const status = statusOf(n1, 'n2');
    check(status === 'alive', 'dead-despite-refutation', { node: n1.me, member: 'n2', status });
    hearsUpdates(n1, 'n3', update('suspect', 'n2', 2, accuser));
    timePasses(n1, leastTime, 'n2');
    const values = { node: n1.me, member: 'n2', status: statusOf(n1, 'n2'), periods: leastTime / probeInterval };
    check(values.status === 'suspect', 'no-time-to-refute', values);
    // This time, the update is too old to refute anything.
    hearsUpdates(n1, 'n4', update('alive', 'n2', 2, 'n2'));
    timePasses(n1, mostTime, 'n2');
    isDead(n1);
  };

/** The member refutes each suspicion, but n1 hears only the next suspicion. Each of them gets its full time. */
const givesEachIncarnationItsTime: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(8));
  for (let incarnation = 1; incarnation <= mostTime / leastTime; incarnation++) {
    hearsUpdates(n1, 'n3', update('suspect', 'n2', incarnation, 'n3'));
    // n2 answers pings. With Lifeguard, a failed probe would set the timer again, and so hide an old timer.
    timePasses(n1, leastTime);
    const values = { node: n1.me, member: 'n2', status: statusOf(n1, 'n2'), periods: leastTime / probeInterval };
    check(values.status !== 'dead', 'no-time-to-refute', values);
  }
};

/** Of three suspects, one refutes, one leaves, and one stays silent. */
const endsEachSuspicionSeparately: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(8));
  hearsUpdates(n1, 'n8', ...['n3', 'n2', 'n4'].map((member) => update('suspect', member, 3, 'n8')));
  hearsUpdates(n1, 'n8', update('alive', 'n3', 4, 'n3'), update('left', 'n4', 3, 'n4'));
  timePasses(n1, mostTime, 'n2');
  isDead(n1);
  const values = { node: n1.me, member: 'n4', status: statusOf(n1, 'n4'), seconds: mostTime / 1000 };
  check(values.status === 'left', 'no-agreement', { ...values, expected: 'left' });
};

/** Other members keep repeating the accusation. The suspect must still be declared dead in time. */
const diesDespiteRepetitions: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(8));
  let accusers = 0;
  const accuse = () => hearsUpdates(n1, 'n8', update('suspect', 'n2', 1, `n${3 + (accusers++ % 4)}`));
  accuse();
  timePasses(n1, mostTime, 'n2', accuse);
  isDead(n1);
};

/** No other member reports the suspect, so the failed probe of n1 must start the timer. */
const diesAfterOwnProbe: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(3));
  const periods = mostTime / probeInterval + 10;
  timePasses(n1, periods * probeInterval, 'n2');
  const status = statusOf(n1, 'n2');
  check(status === 'dead', 'own-suspect-never-dead', { node: n1.me, member: 'n2', status, periods });
};

/**
 * The shortest and the longest time that a suspect may get to refute. A refutation always arrives within `leastTime`. `mostTime` is
 * longer than any time that `remainingSuspicion` returns.
 */
const leastTime = 2 * probeInterval;
const mostTime = 40 * probeInterval;

function isDead(node: Node): void {
  const status = statusOf(node, 'n2');
  check(status === 'dead', 'never-dead', { node: node.me, member: 'n2', status, periods: mostTime / probeInterval });
}

/** n1 is the only accuser, so its failed probes do not set the timer again. `before`: the status before the suspicion. */
const diesAfterSuspicion =
  (size: number, before: Status): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(size));
    hearsUpdates(n1, 'n3', update(before, 'n2', 3, 'n3'), update('suspect', 'n2', 4, 'n1'));
    timePasses(n1, mostTime, 'n2');
    const { status = 'unknown', incarnation = 4 } = view(n1, 'n2') ?? {};
    const values = { node: n1.me, member: 'n2', known: 4, status, incarnation };
    check(incarnation === 4, 'incarnation-raised-by-others', values);
    isDead(n1);
  };
