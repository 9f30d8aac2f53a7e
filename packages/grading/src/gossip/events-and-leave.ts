/**
 * Tests that an event that arrives in several messages counts once, and that a member that leaves is not considered
 * dead.
 */

import { type EventUpdate, type Gossip, type Membership, type State, statuses } from '@weekend/gossip';
import { trySeeds } from '../seeds.ts';
import type { MilestoneTest, RandomOptions, RuleViolation } from '../suite.ts';
import { check, failure } from './check.ts';
import { Cluster } from './cluster.ts';
import { checkSent, drain, randomUpdates } from './random-updates.ts';
import {
  type GossipScenario,
  hearsUpdates,
  names,
  runGossipScenarios,
  sentUpdates,
  statusOf,
  update,
  view,
} from './test-members.ts';

const needed = ['onPing', 'onUpdate', 'selectUpdates', 'onEvent', 'onLeave'] as const;

export const eventsAndLeave: MilestoneTest<Membership> = (stage, randomOptions) =>
  runGossipScenarios(stage, needed, [receivesEachEventOnce, saysGoodbye, staysAway]) ??
  randomUpdates(stage, needed, randomOptions) ??
  inACluster(stage, randomOptions);

const event = (time: number, name: string, payload = ''): EventUpdate => ({ kind: 'event', time, name, payload });

/** Two members can send events at the same time, and a member can send the same event again later. */
const receivesEachEventOnce: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  const events = [
    event(5, 'deploy', 'v1'),
    event(5, 'deploy', 'v2'),
    event(5, 'restart', 'v1'),
    event(6, 'deploy', 'v1'),
    event(6, 'deployv', '1'),
    ...Array.from({ length: 70 }, (_, i) => event(70 - i, 'tick')),
  ];
  for (const from of ['n2', 'n3'])
    for (let i = 0; i < events.length; i += 15) hearsUpdates(n1, from, ...events.slice(i, i + 15));
  for (const { time, name, payload } of events) {
    const times = n1.state.events.filter((e) => e.time === time && e.name === name && e.payload === payload).length;
    check(times === 1, 'event-count', { node: n1.me, name, payload, time, times });
  }
};

/** The member leaves after a refutation, and while an event still waits to be sent. */
const saysGoodbye: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  hearsUpdates(n1, 'n2', update('suspect', 'n1', 7, 'n2'), event(5, 'deploy'));
  const [before, incarnation] = [sentUpdates(n1), view(n1, 'n1')?.incarnation ?? 0];
  n1.hears('client', { kind: 'leave' });
  const isSaid = sentUpdates(n1).some(
    (each) => each.kind === 'left' && each.member === 'n1' && each.incarnation >= incarnation,
  );
  check(isSaid, 'leaves-silently', { node: n1.me, incarnation });
  checkSent(n1, [...before, ...drain(n1)], event(5, 'deploy'));
};

/** n1 has left the cluster. Its status must stay `left`, whatever updates about itself it still receives. */
const staysAway: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  n1.hears('client', { kind: 'leave' });
  for (const kind of statuses) {
    hearsUpdates(n1, 'n2', update(kind, 'n1', 1, kind === 'left' ? 'n1' : 'n2'));
    n1.hears('n3', { kind: 'ping', sequence: 1 });
    const updates = n1.sent.flatMap(({ message }) => message.updates ?? []);
    const isBack = updates.some((each) => each.kind === 'alive' && each.member === 'n1');
    const status = isBack ? 'alive' : statusOf(n1, 'n1');
    check(status === 'left', 'comes-back', { node: n1.me, heard: kind, status });
  }
};

function inACluster(stage: Membership, { seed }: RandomOptions): RuleViolation | undefined {
  return trySeeds<Gossip>({ seed, seeds: 3 }, (seed, simulate) => {
    const cluster = new Cluster(stage, { seed, simulate, names: names(8) });
    const { sim } = cluster;
    return cluster.run(() => {
      cluster.passes(20_000);
      sim.inject('client', 'n5', { kind: 'send-event', name: 'deploy', payload: 'v1' });
      cluster.passes(15_000);
      checkEvent(cluster.states());
      sim.inject('client', 'n3', { kind: 'leave' });
      cluster.passes(100);
      sim.crash('n3');
      cluster.agreeOn('n3', 'left', 40_000);
      cluster.passes(40_000);
      cluster.agreeOn('n3', 'left', 0, 0, sim.now - 40_000);
      sim.restart('n3');
      cluster.agreeOn('n3', 'alive', 60_000);
    });
  });
}

/**
 * Checks that no member counts the event twice. Up to half of the members may miss the event, because each update is
 * sent to random members, a limited number of times.
 */
function checkEvent(states: readonly State[]): void {
  const missing = states.filter(({ events }) => events.length === 0);
  const wrong = missing.length > states.length / 2 ? missing[0] : states.find(({ events }) => events.length > 1);
  if (!wrong) return;
  const times = wrong.events.length;
  throw failure('event-count', { node: wrong.me, name: 'deploy', payload: 'v1', time: 1, times });
}
