/**
 * §4.1: tests that updates travel with other messages. Each update is sent about log n times, and those that were sent
 * least often go first.
 */

import { type Membership, statuses, updatesPerMessage } from '@weekend/gossip';
import type { MilestoneTest } from '../../../suite.ts';
import { OutgoingModel } from '../outgoing-model.ts';
import { randomUpdates } from '../random-updates.ts';
import {
  type GossipScenario,
  knows,
  names,
  probesWell,
  runGossipScenarios,
  sentOf,
  statusOf,
  update,
} from '../test-members.ts';

export const dissemination: MilestoneTest<Membership> = (stage, randomOptions) =>
  runGossipScenarios(
    stage,
    ['onPing', 'onUpdate', 'selectUpdates'],
    [...[5, 150].map(sendsChanges), sendsManyUpdates, joinsALargeCluster],
  ) ??
  randomUpdates(stage, ['onPing', 'onUpdate', 'selectUpdates'], randomOptions) ??
  runGossipScenarios(
    stage,
    ['onPing', 'onProbe', 'onAck', 'onSuspicionTimeout', 'selectUpdates'],
    [spreadsItsAccusations],
  );

/** The member forwards an update, and refutes suspicions. How often depends on the size of the cluster. */
const sendsChanges =
  (size: number): GossipScenario =>
  (testNodes) => {
    const model = new OutgoingModel(testNodes.member(names(size)));
    for (const incarnation of size < 10 ? [5, 500] : [5]) {
      model.receive(update('alive', 'n3', incarnation, 'n3'), update('suspect', 'n1', incarnation, 'n3'));
      model.drain();
    }
  };

/** The updates do not fit into one message, and new ones arrive in the meantime. Some messages go to a suspect. */
const sendsManyUpdates: GossipScenario = (testNodes) => {
  const model = new OutgoingModel(testNodes.member(names(50)));
  // No kind of update has priority over updates that were sent less often.
  model.receive(...statuses.map((kind, i) => update(kind, `n${47 + i}`, 2, 'n3')), update('dead', 'n1', 1, 'n3'));
  model.ping();
  const updates = names(45).map((name) => update('alive', name, 2, name));
  for (let i = 2; i < updates.length; i += updatesPerMessage) model.receive(...updates.slice(i, i + updatesPerMessage));
  for (const late of [update('dead', 'n9', 7, 'n3'), update('alive', 'n46', 2, 'n46')]) {
    for (let message = 0; message < 5; message++) model.ping();
    model.receive(late);
  }
  model.drain();
  model.receive(update('suspect', 'n47', 2, 'n3'));
  model.receive(update('suspect', 'n47', 1, 'n4'));
  model.drain();
  model.receive(...updates.slice(-updatesPerMessage).map((each) => ({ ...each, incarnation: 3 })));
  model.ping('n47');
};

/** A new member learns of all other members at once. It sends each update once before it repeats any. */
const joinsALargeCluster: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(2));
  const model = new OutgoingModel(n1);
  model.receive(...names(522).map((name) => update('alive', name, 1, name)));
  // To save time, this stops after one message if all updates are still in the queue.
  for (let sent = 0; sent < 520 && (sent === 0 || n1.state.outgoing.length < 520); sent += updatesPerMessage)
    model.ping();
};

/** A member also sends what it has found out itself: first the suspicion, then the death. */
const spreadsItsAccusations: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(3));
  knows(n1, 'n3', 'alive', 12);
  const model = new OutgoingModel(n1);
  // A successful probe changes nothing, so there is nothing to send.
  probesWell(n1);
  model.drain();
  let pingToN2: { sequence: number } | undefined;
  for (const status of ['suspect', 'dead']) {
    for (let period = 0; period < 40 && statusOf(n1, 'n3') !== status; period++) {
      // Only n3 is silent.
      if (pingToN2) n1.hears('n2', { kind: 'ack', sequence: pingToN2.sequence });
      if (!n1.fires('suspicion n3')) n1.fires('probe');
      pingToN2 = sentOf(n1, 'ping').find(({ to }) => to === 'n2')?.message;
    }
    // Earlier milestones report a wrong status.
    if (statusOf(n1, 'n3') !== status) return;
    model.expectEntryOf('n3');
    model.count();
    model.drain();
  }
};
