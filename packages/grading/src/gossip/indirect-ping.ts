/**
 * §3.1: tests indirect pings. If only one path is broken, three other members can still ping the target and forward its
 * ack.
 */
import { indirectProbes, type Membership } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../suite.ts';
import { earliestTimers } from '../test-node.ts';
import { check } from './check.ts';
import {
  type GossipScenario,
  knows,
  type Node,
  names,
  probes,
  probesWell,
  runGossipScenarios,
  sentOf,
  statusOf,
} from './test-members.ts';

export const indirectPing: MilestoneTest<Membership> = (stage, { seed }) =>
  runGossipScenarios(
    stage,
    ['onProbe', 'onProbeTimeout', 'onPing', 'onAck', 'onIndirectPing'],
    [
      ...[0, 1, 2, 3].map((i) => asksThreeOthers(seed + i)),
      ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map((i) => asksWhoeverIsLeft(seed + i)),
      asksNobodyAfterAnAck,
      trustsARelayedAck,
      passesAcksOn,
      keepsRequestersApart,
      keepsItsOwnProbeApart,
      accusesNobodyForOthers,
    ],
  );

const randomLuck = (seed: number) => {
  const random = new Random(seed, 'helpers');
  return { ...earliestTimers, draw: (options: number) => random.below(options) };
};

const asksThreeOthers =
  (seed: number): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(8), randomLuck(seed));
    knows(n1, 'n7', 'dead', 1);
    knows(n1, 'n8', 'left', 1);
    const target = probes(n1).to;
    n1.fires('probe-timeout');
    checkHelpers(n1, target, indirectProbes);
  };

/** In a small cluster, fewer than three other members can ping the target. */
const asksWhoeverIsLeft =
  (seed: number): GossipScenario =>
  (testNodes) => {
    const size = 2 + (seed % 3);
    const n1 = testNodes.member(names(size), randomLuck(seed));
    const target = probes(n1).to;
    n1.fires('probe-timeout');
    checkHelpers(n1, target, size - 2);
  };

function checkHelpers(node: Node, target: string, expected: number): void {
  const requests = sentOf(node, 'indirect-ping').filter(({ message }) => message.target === target);
  const helpers = [...new Set(requests.map(({ to }) => to))];
  const useless = helpers.find(
    (to) => to === node.me || to === target || !['alive', 'suspect'].includes(statusOf(node, to)),
  );
  if (useless !== undefined)
    check(false, 'useless-helper', { node: node.me, target, helper: useless, status: statusOf(node, useless) });
  check(helpers.length === expected, 'wrong-number-of-helpers', { node: node.me, target, helpers, expected });
}

const asksNobodyAfterAnAck: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(6));
  const target = probesWell(n1);
  n1.fires('probe-timeout');
  check(sentOf(n1, 'indirect-ping').length === 0, 'help-after-ack', { node: n1.me, target });
};

const trustsARelayedAck: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(6));
  const target = probes(n1).to;
  n1.fires('probe-timeout');
  const [request] = sentOf(n1, 'indirect-ping');
  if (request) n1.hears(request.to, { kind: 'ack', sequence: request.message.sequence });
  probesWell(n1);
  const status = statusOf(n1, target);
  check(status === 'alive', 'relayed-ack-ignored', { node: n1.me, target, helper: request?.to ?? 'n2', status });
};

const passesAcksOn: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  const sequence = isAskedToPing(n1, 'n2', 'n3', 41);
  const early = sentOf(n1, 'ack').find(({ to }) => to === 'n2');
  check(early === undefined, 'ack-invented', { node: n1.me, requester: 'n2', target: 'n3' });
  n1.hears('n3', { kind: 'ack', sequence });
  passesOn(n1, 'n2', 'n3', 41);
};

/** Several requests wait at once. Some have the same requester, target or sequence number. */
const keepsRequestersApart: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(6));
  const requests = (
    [
      ['n2', 'n4', 7],
      ['n3', 'n5', 7],
      ['n2', 'n6', 0],
      ['n3', 'n4', 9],
    ] as const
  ).map(([requester, target, number]) => ({
    requester,
    target,
    number,
    ping: isAskedToPing(n1, requester, target, number),
  }));
  for (const at of [1, 2, 0, 0])
    for (const { requester, target, number, ping } of requests.splice(at, 1)) {
      n1.hears(target, { kind: 'ack', sequence: ping });
      passesOn(n1, requester, target, number);
      for (const other of requests.filter((each) => each.target !== target)) {
        const isEarly = sentOf(n1, 'ack').some(
          ({ to, message }) => to === other.requester && message.sequence === other.number,
        );
        check(!isEarly, 'ack-invented', { node: n1.me, requester: other.requester, target: other.target });
      }
    }
};

const keepsItsOwnProbeApart: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  const own = probes(n1);
  const other = ['n2', 'n3'].find((name) => name !== own.to) as string;
  const sequence = isAskedToPing(n1, 'n5', other, own.sequence);
  n1.hears(other, { kind: 'ack', sequence });
  passesOn(n1, 'n5', other, own.sequence);
  n1.fires('probe-timeout');
  probesWell(n1);
  check(statusOf(n1, own.to) === 'suspect', 'wrong-ack-counts', { node: n1.me, target: own.to, sequence });
};

/** Only the requester decides whether the target is dead. */
const accusesNobodyForOthers: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  probesWell(n1);
  isAskedToPing(n1, 'n2', 'n3', 5);
  for (let period = 0; period < 3; period++) {
    n1.fires('probe-timeout');
    probesWell(n1);
  }
  const status = statusOf(n1, 'n3');
  check(status === 'alive', 'accused-for-another', { node: n1.me, requester: 'n2', target: 'n3', status });
};

/** Checks that the member pings the target, and returns the sequence number of this ping. */
function isAskedToPing(node: Node, requester: string, target: string, sequence: number): number {
  node.hears(requester, { kind: 'indirect-ping', sequence, target });
  const ping = sentOf(node, 'ping').find(({ to }) => to === target);
  check(ping !== undefined, 'request-ignored', { node: node.me, requester, target });
  return ping.message.sequence;
}

function passesOn(node: Node, requester: string, target: string, sequence: number): void {
  const acks = sentOf(node, 'ack').filter(({ to }) => to === requester);
  const passed = acks.some(({ message }) => message.sequence === sequence);
  const sent = acks[0]?.message.sequence ?? null;
  check(passed, 'ack-not-passed-on', { node: node.me, requester, target, expected: sequence, sent });
}
