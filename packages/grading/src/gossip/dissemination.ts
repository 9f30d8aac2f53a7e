/**
 * §4.1: tests that updates travel with other messages. Each update is sent about log n times, and those that were sent
 * least often go first.
 */

import { type Gossip, type Membership, type Update, updatesPerMessage } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import { trySeeds } from '../seeds.ts';
import type { MilestoneTest, RandomOptions, RuleViolation } from '../suite.ts';
import { check } from './check.ts';
import { Cluster } from './cluster.ts';
import { checkSent, randomUpdates } from './random-updates.ts';
import {
  type GossipScenario,
  hearsUpdates,
  type Node,
  names,
  runGossipScenarios,
  timePasses,
  update,
} from './test-members.ts';

export const dissemination: MilestoneTest<Membership> = (stage, randomOptions) =>
  runGossipScenarios(
    stage,
    ['onPing', 'onUpdate', 'selectUpdates'],
    [sendsEachUpdateOften, sendsNewUpdatesFirst, keepsMessagesToASuspectSmall, spreadsItsRefutation],
  ) ??
  randomUpdates(stage, ['onPing', 'onUpdate', 'selectUpdates'], randomOptions) ??
  runGossipScenarios(
    stage,
    ['onPing', 'onProbe', 'onAck', 'onSuspicionTimeout', 'selectUpdates'],
    [spreadsItsAccusations],
  ) ??
  reachesEverybody(stage, randomOptions);

const size = 62;
/**
 * How often a member of a cluster with `size` members may send the same update: at least `fewest` times, which is about
 * ln(`size`), and at most `most` times, which is more than any published formula gives.
 */
const fewest = 4;
const most = 60;

const others = names(size).slice(1);

/** Sends updates about all other members to the node at once. */
const aBigChange = (node: Node, incarnation: number): void => {
  for (let i = 0; i < others.length; i += updatesPerMessage)
    hearsUpdates(
      node,
      'n2',
      ...others.slice(i, i + updatesPerMessage).map((name) => update('alive', name, incarnation, name)),
    );
};

const sendsEachUpdateOften: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(size));
  aBigChange(n1, 2);
  const sent = new Map<string, number>(others.map((name) => [name, 0]));
  let messages = 0;
  for (; messages < (most * size) / 4; messages++) {
    const updates = nextUpdates(n1, messages);
    if (updates.length === 0) break;
    for (const each of updates) if (each.kind !== 'event') sent.set(each.member, (sent.get(each.member) ?? 0) + 1);
  }
  for (const [member, times] of sent) {
    check(times >= fewest, 'sent-too-rarely', { node: n1.me, member, times, members: size });
    check(times <= most, 'sent-too-often', { node: n1.me, member, times, members: size });
  }
  check(nextUpdates(n1, messages).length === 0, 'never-silent', { node: n1.me });
};

const sendsNewUpdatesFirst: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(size));
  aBigChange(n1, 2);
  // After these messages, each update was sent at least once.
  for (let message = 0; message < 5; message++) nextUpdates(n1, message);
  hearsUpdates(n1, 'n3', update('dead', 'n9', 7, 'n3'));
  const updates = nextUpdates(n1, 5);
  const isThere = updates.some((each) => each.kind === 'dead' && each.member === 'n9');
  check(isThere, 'new-update-waits', { node: n1.me, member: 'n9', updates: updates.length });
};

/** A message to a suspect can also contain the suspicion about it, in addition to the other updates. */
const keepsMessagesToASuspectSmall: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(size));
  aBigChange(n1, 2);
  hearsUpdates(n1, 'n3', update('suspect', 'n2', 2, 'n3'));
  for (let message = 0; message < size; message++) nextUpdates(n1, message);
};

const spreadsItsRefutation: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  for (const accused of [5, 500]) {
    hearsUpdates(n1, 'n2', update('suspect', 'n1', accused, 'n3'));
    const isThere = nextUpdates(n1, 0).some(
      (each) => each.kind === 'alive' && each.member === 'n1' && each.incarnation > accused,
    );
    check(isThere, 'refutation-not-sent', { node: n1.me, accused });
  }
};

/** A member also sends what it has found out itself: first the suspicion, then the death. */
const spreadsItsAccusations: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(3));
  const sent = timePasses(n1, 60_000, 'n3');
  for (const kind of ['suspect', 'dead'] as const) checkSent(n1, sent, update(kind, 'n3', 1, 'n1'));
};

/** Pings the node from n2, n3 and n4 in turn, and returns the updates in its ack. */
function nextUpdates(node: Node, message: number): readonly Update[] {
  const from = `n${2 + (message % 3)}`;
  node.hears(from, { kind: 'ping', sequence: message });
  const updates = node.sent.flatMap((sent) => sent.message.updates ?? []);
  const limit = updatesPerMessage * node.sent.length;
  check(updates.length <= limit, 'too-many-updates', { node: node.me, updates: updates.length, limit });
  return updates;
}

const clusterSize = 24;
/** An update travels with random messages, so a few members can miss it. They learn it when they exchange their whole state. */
const canMiss = 3;

function reachesEverybody(stage: Membership, { seed }: RandomOptions): RuleViolation | undefined {
  return trySeeds<Gossip>({ seed, seeds: 1 }, (seed, simulate) => {
    const cluster = new Cluster(stage, { seed, simulate, names: names(clusterSize) });
    return cluster.run(() => {
      cluster.sim.crash('n9');
      cluster.passes(60_000);
      cluster.sim.restart('n9');
      cluster.agreeOn('n9', 'alive', 15_000, canMiss);
      cluster.passes(60_000);
      const talkative = talkers(cluster);
      check(talkative === undefined, 'never-silent', { node: talkative ?? 'n1' });
    });
  });
}

/** Returns a member that still sends updates long after the last change. */
const talkers = ({ sim }: Cluster): Address | undefined => {
  let talker: Address | undefined;
  sim.run({
    until: sim.now + 3_000,
    when: () => {
      talker = sim.packets.find(({ message }) => message.updates !== undefined)?.from;
      return talker !== undefined;
    },
  });
  return talker;
};
