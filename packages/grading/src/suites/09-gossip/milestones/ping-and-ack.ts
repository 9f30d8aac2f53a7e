/**
 * §3.1: tests that a member pings another one in each period, that an ack confirms one ping, and that a member without
 * an ack becomes a suspect.
 */
import type { Membership, Status } from '@weekend/gossip';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import {
  entryOf,
  type GossipScenario,
  knows,
  listing,
  type Node,
  names,
  probes,
  probesWell,
  runGossipScenarios,
  sentOf,
  statusOf,
  update,
} from '../test-members.ts';

export const pingAndAck: MilestoneTest<Membership> = (stage) =>
  runGossipScenarios(
    stage,
    ['onProbe', 'onPing', 'onAck'],
    [
      acknowledgesEachPing,
      trustsAcks,
      suspectsTheSilent,
      ignoresLateAcks,
      isAlone,
      ...(['alive', 'dead', 'left'] as const).map(keepsWhatItKnows),
      endsTheLastProbe,
    ],
  );

const acknowledgesEachPing: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  knows(n1, 'n4', 'suspect', 1);
  knows(n1, 'n5', 'dead', 1);
  knows(n1, 'n6', 'left', 1);
  for (const [from, sequence] of [
    ['n2', 7],
    ['n2', 7],
    ['n3', 7],
    ['n2', 0],
    ['n9', 2 ** 32 - 1],
    ['n4', 1],
    ['n5', 2],
    ['n6', 3],
  ] as const) {
    n1.hears(from, { kind: 'ping', sequence });
    const acks = sentOf(n1, 'ack').filter(({ to, message }) => to === from && message.sequence === sequence);
    const values = { node: n1.me, from, sequence, hasLeft: from === 'n6' };
    check(acks.length === 1, 'ping-without-ack', { ...values, acks: acks.length });
  }
};

const trustsAcks: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  const probed = new Set<string>();
  const used: number[] = [];
  for (let period = 0; period < 12; period++) {
    const { to, sequence } = probes(n1);
    check(!used.includes(sequence), 'number-used-twice', { node: n1.me, sequence });
    used.push(sequence);
    for (const target of probed) check(statusOf(n1, target) === 'alive', 'accused-despite-ack', listing(n1, target));
    probed.add(to);
    n1.hears(to, { kind: 'ack', sequence });
  }
};

/** The target can send, but not receive. Its ping and its old update do not replace the ack. */
const suspectsTheSilent: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(4));
  const { to, sequence } = probes(n1);
  check(statusOf(n1, to) === 'alive', 'accused-at-once', listing(n1, to));
  n1.hears(to, { kind: 'ping', sequence, updates: [update('alive', to, 1, to), update('alive', 'n5', 1, 'n5')] });
  n1.hears('client', { kind: 'send-event', name: 'deploy', payload: '' });
  n1.fires('probe-timeout');
  probes(n1);
  checkSuspected(n1, to);
};

/**
 * The ack of an earlier probe arrives three times, each time during a later probe. It must not confirm the later probe.
 */
const ignoresLateAcks: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(5));
  const late = probes(n1);
  for (let copy = 0; copy < 3; copy++) {
    const next = probes(n1);
    n1.hears(late.to, { kind: 'ack', sequence: late.sequence });
    if (next.to === late.to) continue;
    n1.fires('probe-timeout');
    probesWell(n1);
    checkSuspected(n1, next.to, late.sequence);
  }
};

/** A failed probe does not change the target's incarnation, and does not undo its death or departure. */
const keepsWhatItKnows =
  (known: Status): GossipScenario =>
  (testNodes) => {
    const n1 = testNodes.member(names(4));
    for (const member of ['n2', 'n3', 'n4']) knows(n1, member, 'alive', 12);
    const target = probes(n1).to;
    knows(n1, target, known, 12);
    n1.fires('probe-timeout');
    n1.fires('probe');
    const status = entryOf(n1, target);
    const expected = `${known === 'alive' ? 'suspect' : known} (incarnation 12)`;
    const values = { node: n1.me, target, known: `${known} (incarnation 12)` };
    check(status === expected, 'wrong-accusation', { ...values, status, expected });
  };

/** For one period, there is no member to probe. The probe before it must not fail a second time. */
const endsTheLastProbe: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(names(2));
  probes(n1);
  knows(n1, 'n2', 'dead', 1);
  n1.fires('probe');
  knows(n1, 'n2', 'alive', 2);
  probes(n1);
  check(statusOf(n1, 'n2') === 'alive', 'accused-at-once', listing(n1, 'n2'));
};

const isAlone: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(['n1']);
  for (let period = 0; period < 3; period++) {
    n1.fires('probe');
    const own = n1.sent.find(({ to }) => to === n1.me);
    n1.fires('probe-timeout');
    check(own === undefined, 'pings-itself', { node: n1.me });
    check(statusOf(n1, 'n1') === 'alive', 'accuses-itself', { node: n1.me, status: statusOf(n1, 'n1') });
  }
};

/** Checks that the target is a suspect. `late` is the sequence number of an ack that belongs to another ping. */
export function checkSuspected(node: Node, target: string, late?: number): void {
  const status = statusOf(node, target);
  if (late === undefined || status === 'dead') check(status === 'suspect', 'silence-ignored', listing(node, target));
  else check(status === 'suspect', 'wrong-ack-counts', { node: node.me, target, sequence: late });
}
