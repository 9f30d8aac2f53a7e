/**
 * Tests that an event that arrives in several messages counts once, and that a member that leaves is not considered
 * dead.
 */

import { type EventUpdate, type Membership, statuses } from '@weekend/gossip';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { OutgoingModel } from '../outgoing-model.ts';
import { randomUpdates } from '../random-updates.ts';
import {
  type GossipScenario,
  hearsUpdates,
  type Node,
  names,
  runGossipScenarios,
  sentUpdates,
  statusOf,
  update,
  view,
} from '../test-members.ts';

const needed = ['onPing', 'onUpdate', 'selectUpdates', 'onEvent', 'onLeave'] as const;

export const eventsAndLeave: MilestoneTest<Membership> = (stage, randomOptions) =>
  runGossipScenarios(stage, needed, [receivesEachEventOnce, staysAway, saysGoodbye]) ??
  randomUpdates(stage, needed, randomOptions);

const event = (time: number, name: string, payload = ''): EventUpdate => ({ kind: 'event', time, name, payload });

/** Two members can send events at the same time, and a member can send the same event again later. */
const receivesEachEventOnce: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(9));
  const events = [
    event(5, 'deploy', 'v1'),
    event(5, 'deploy', 'v2'),
    event(5, 'restart', 'v1'),
    event(6, 'deploy', 'v1'),
    // These events differ, although their fields can be joined to the same text.
    ...['', ...' :|,-/_'].flatMap((mark) => [event(6, `a${mark}b`, 'c'), event(6, 'a', `b${mark}c`)]),
    ...Array.from({ length: 280 }, (_, i) => event(500 - i, 'tick')),
  ];
  const model = new OutgoingModel(n1);
  const first = events.slice(0, 40);
  for (let copy = 0; copy < 2; copy++) model.receive(...first);
  hasEachOnce(n1, first);
  model.ping();
  model.receive(update('dead', 'n4', 1, 'n3'));
  model.drain();
  for (const each of [events, first]) hearsUpdates(n1, 'n2', ...each);
  hasEachOnce(n1, events);
};

function hasEachOnce(n1: Node, events: readonly EventUpdate[]): void {
  for (const { time, name, payload } of events) {
    const times = n1.state.events.filter((e) => e.time === time && e.name === name && e.payload === payload).length;
    check(times === 1, 'event-count', { node: n1.me, name, payload, time, times });
  }
}

/** The member leaves after a refutation, and while other updates still wait to be sent. */
const saysGoodbye: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(9));
  const model = new OutgoingModel(n1);
  model.receive(update('suspect', 'n1', 7, 'n2'), update('dead', 'n4', 1, 'n3'), event(5, 'deploy'));
  const incarnation = view(n1, 'n1')?.incarnation ?? 0;
  n1.hears('client', { kind: 'leave' });
  const isSaid = sentUpdates(n1).some(
    (each) => each.kind === 'left' && each.member === 'n1' && each.incarnation >= incarnation,
  );
  check(isSaid, 'leaves-silently', { node: n1.me, incarnation });
  model.expectEntryOf('n1');
  model.count();
  model.drain();
};

/** n1 has left the cluster. Its status must stay `left`, whatever updates about itself it still receives. */
const staysAway: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  n1.hears('client', { kind: 'leave' });
  for (const kind of statuses) {
    hearsUpdates(n1, 'n2', ...[1, 5].map((incarnation) => update(kind, 'n1', incarnation, 'n2')));
    n1.hears('n3', { kind: 'ping', sequence: 1 });
    const isBack = sentUpdates(n1).some((each) => each.kind === 'alive' && each.member === 'n1');
    const status = isBack ? 'alive' : statusOf(n1, 'n1');
    check(status === 'left', 'comes-back', { node: n1.me, heard: kind, status });
  }
};
