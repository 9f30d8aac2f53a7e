/**
 * §3.1: tests indirect pings. If only one path is broken, three other members can still ping the target and forward its
 * ack.
 */
import { indirectProbes, type Membership, probeInterval, statuses } from '@weekend/gossip';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import {
  type GossipScenario,
  hearsUpdates,
  knows,
  listing,
  type Node,
  names,
  probes,
  probesWell,
  runGossipScenarios,
  seededChoices,
  sentOf,
  statusOf,
  timePasses,
  update,
} from '../test-members.ts';
import { checkSuspected } from './ping-and-ack.ts';

export const indirectPing: MilestoneTest<Membership> = (stage, { seed }) =>
  runGossipScenarios(
    stage,
    ['onProbe', 'onProbeTimeout', 'onPing', 'onAck', 'onIndirectPing'],
    [
      ...Array.from({ length: 8 }, (_, i) => asksOthers(seed + i, 6 - (i % 5), i >= 5)),
      trustsARelayedAck,
      keepsRequestersApart,
      keepsItsOwnProbeApart,
      accusesNobodyForOthers,
      keepsWaitingForAcks,
      servesAfterLostAcks,
    ],
  );

/** `live`: the number of live members. In a small cluster, fewer than three of them can ping the target. */
const asksOthers =
  (seed: number, live: number, suspectsTarget: boolean): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(live), seededChoices(seed, 'helpers'));
    knows(n1, 'n7', 'dead', 1);
    knows(n1, 'n8', 'left', 1);
    for (const isAcknowledged of [false, false, true]) {
      const { to: target, sequence } = probes(n1);
      if (suspectsTarget) knows(n1, target, 'suspect', 1);
      if (isAcknowledged) n1.hears(target, { kind: 'ack', sequence });
      n1.fires('probe-timeout');
      if (isAcknowledged) check(sentOf(n1, 'indirect-ping').length === 0, 'help-after-ack', { node: n1.me, target });
      else checkHelpers(n1, target, Math.min(indirectProbes, live - 2));
      n1.hears(target, { kind: 'ack', sequence });
      knows(n1, target, 'alive', 1);
    }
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

const trustsARelayedAck: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(6));
  const target = probes(n1).to;
  n1.fires('probe-timeout');
  const early = statusOf(n1, target);
  const [request] = sentOf(n1, 'indirect-ping');
  if (request) n1.hears(request.to, { kind: 'ack', sequence: request.message.sequence });
  probesWell(n1);
  const status = statusOf(n1, target);
  // An early suspicion counts only if it remains after the ack.
  check(status === 'alive' || early === 'alive', 'accused-before-help', { node: n1.me, target, status: early });
  check(status === 'alive', 'relayed-ack-ignored', { node: n1.me, target, helper: request?.to ?? 'n2', status });
};

/** n2 asks twice. Its second request means that its first probe has ended, so the first ack is optional. */
const requesters = ['n2', 'n3', 'n10', 'n11', 'n12', 'n13', 'n2'];

/** Checks several requests that wait while `meanwhile` runs. Some have the same target or sequence number. */
function servesRequests(n1: Node, targets: readonly string[], first: number, meanwhile: () => void): void {
  const pings: Record<string, number> = {};
  const requests = requesters.map((requester, i) => {
    const [target, number] = [targets[i % targets.length] as string, first + 7 * Math.floor(i / 3)];
    pings[target] = isAskedToPing(n1, requester, target, number, pings[target]);
    return { requester, target, number, needsAck: i > 0, ping: pings[target] };
  });
  meanwhile();
  // The acks arrive in another order than the requests.
  for (const at of [2, 3, 0, 3, 0, 0, 0])
    for (const { requester, target, number, needsAck, ping } of requests.splice(at, 1)) {
      n1.hears(target, { kind: 'ack', sequence: ping });
      if (needsAck) passesOn(n1, requester, target, number);
      for (const { to, message } of sentOf(n1, 'ack')) {
        // One ack may complete all requests for the same target.
        const other = requests.find((each) => each.requester === to && each.number === message.sequence);
        if (!other) continue;
        const values = { node: n1.me, requester: to, target: other.target, sequence: other.number };
        check(other.target === target, 'ack-invented', values);
        other.needsAck = false;
      }
    }
}

/** n1 suspects n5 and does not know n6 or n7. Its own probe starts, times out and succeeds while requests wait. */
const keepsRequestersApart: GossipScenario = (testNodes) => {
  const n1 = testNodes.member([...names(5), ...requesters]);
  knows(n1, 'n5', 'suspect', 1);
  let own = { to: 'n2', sequence: 0 };
  n1.now = (n1.timers.get('probe') ?? n1.now) - 1;
  servesRequests(n1, ['n4', 'n5', 'n6'], 0, () => {
    own = probes(n1);
  });
  n1.now = (n1.timers.get('probe-timeout') ?? n1.now) - 1;
  servesRequests(n1, ['n6', 'n7'], 2 ** 31, () => {
    n1.fires('probe-timeout');
    n1.hears(own.to, { kind: 'ack', sequence: own.sequence });
  });
};

/** Updates arrive and a suspicion ends while n1 waits for acks: one for its own probe, and several for other members. */
const keepsWaitingForAcks: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(13));
  n1.now += 1;
  hearsUpdates(n1, 'n3', update('suspect', 'n9', 1, 'n3'));
  timePasses(n1, (n1.timers.get('suspicion n9') ?? n1.now) - n1.now - probeInterval);
  const target = probes(n1).to;
  const others = ['n4', 'n5', 'n6', 'n7', 'n8'].filter((name) => name !== target);
  n1.now = Math.max(n1.now, n1.timers.get('suspicion n9') ?? 0);
  servesRequests(n1, others.slice(0, 2), 0, () => {
    n1.fires('suspicion n9');
    const updates = statuses.map((kind, i) => update(kind, others[i] as string, 2, 'n3'));
    hearsUpdates(n1, 'n3', ...updates, update('suspect', 'n1', 1, 'n3'));
  });
  n1.fires('probe-timeout');
  probes(n1);
  if (target !== 'n9') checkSuspected(n1, target);
};

const keepsItsOwnProbeApart: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  const own = probes(n1);
  const other = ['n2', 'n3'].find((name) => name !== own.to) as string;
  const sequence = isAskedToPing(n1, 'n5', other, own.sequence);
  n1.hears(other, { kind: 'ack', sequence });
  passesOn(n1, 'n5', other, own.sequence);
  n1.fires('probe-timeout');
  probes(n1);
  check(statusOf(n1, own.to) === 'suspect', 'wrong-ack-counts', { node: n1.me, target: own.to, sequence });
};

/** Requests for a crashed member never end. They must not take the place of a new request. */
const servesAfterLostAcks: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  for (let sequence = 1; sequence <= 60; sequence++) n1.hears('n2', { kind: 'indirect-ping', sequence, target: 'n3' });
  n1.hears('n5', { kind: 'ack', sequence: isAskedToPing(n1, 'n4', 'n5', 7) });
  passesOn(n1, 'n4', 'n5', 7);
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
  check(statusOf(n1, 'n3') === 'alive', 'accused-for-another', { ...listing(n1, 'n3'), requester: 'n2' });
};

/** Checks that the member pings the target or reuses its `pending` ping. Returns the ping's sequence number. */
function isAskedToPing(node: Node, requester: string, target: string, sequence: number, pending?: number): number {
  node.hears(requester, { kind: 'indirect-ping', sequence, target });
  const reused = node.state.relays.find((each) => each.requester === requester && each.sequence === pending);
  const ping = sentOf(node, 'ping').find(({ to }) => to === target)?.message ?? reused;
  const values = { node: node.me, requester, target, sequence };
  check(ping !== undefined, 'request-ignored', values);
  check(!sentOf(node, 'ack').some(({ to }) => to === requester), 'ack-invented', values);
  return ping.sequence;
}

function passesOn(node: Node, requester: string, target: string, sequence: number): void {
  const acks = sentOf(node, 'ack').filter(({ to }) => to === requester);
  const passed = acks.some(({ message }) => message.sequence === sequence);
  const sent = acks[0]?.message.sequence ?? null;
  check(passed, 'ack-not-passed-on', { node: node.me, requester, target, expected: sequence, sent });
}
