/**
 * §4.2: tests which of two statements about a member counts. The order of arrival does not matter, because messages can
 * overtake each other.
 */
import { type Membership, type Message, type Status, statuses } from '@weekend/gossip';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import {
  entryOf,
  type GossipScenario,
  hearsUpdates,
  knows,
  type Node,
  runGossipScenarios,
  sentOf,
  statusOf,
  update,
  view,
} from '../test-members.ts';

export const precedence: MilestoneTest<Membership> = (stage) =>
  runGossipScenarios(stage, ['onUpdate'], [changesOnlyThatMember, ...allPairs, learnsOfNewMembers, ...lateMessages]);

/** The numbers 9 and 10 show whether incarnations are compared as numbers or as texts. */
const incarnations = [0, 9, 10];

const statements = statuses.flatMap((status) => incarnations.map((incarnation) => ({ status, incarnation })));

const allPairs = statements.flatMap((known) =>
  statements.map(
    (received, i): GossipScenario =>
      (testNodes) => {
        const n1 = testNodes.member(['n1', 'n2', 'n3', 'n4']);
        knows(n1, 'n2', known.status, known.incarnation);
        // The reporter can be an unknown member, or n1 itself before a restart.
        const from = received.status === 'left' ? 'n2' : (['n4', 'n9', 'n1'][i % 3] as string);
        hearsUpdates(n1, 'n3', update(received.status, 'n2', received.incarnation, from));
        const expected = isNewer(received, known) ? received : known;
        const { status = 'unknown', incarnation = 0 } = view(n1, 'n2') ?? {};
        const result = { status, incarnation };
        const isRight = status === expected.status && incarnation === expected.incarnation;
        check(isRight, 'wrong-precedence', { node: n1.me, known, heard: received, result, expected });
      },
  ),
);

interface Statement {
  status: Status;
  incarnation: number;
}

function isNewer(received: Statement, known: Statement): boolean {
  if (received.incarnation !== known.incarnation) return received.incarnation > known.incarnation;
  return statuses.indexOf(received.status) > statuses.indexOf(known.status);
}

const learnsOfNewMembers: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(['n1', 'n2']);
  hearsUpdates(n1, 'n2', update('alive', 'n3', 4, 'n3'));
  const status = entryOf(n1, 'n3');
  check(status === 'alive (incarnation 4)', 'new-member-ignored', { node: n1.me, member: 'n3', status });
};

const changesOnlyThatMember: GossipScenario = (testNodes) => {
  const n1 = testNodes.member(['n1', 'n2', 'n3', 'n4']);
  hearsUpdates(n1, 'n3', update('dead', 'n2', 1, 'n4'));
  for (const member of ['n1', 'n3', 'n4']) {
    const status = statusOf(n1, member);
    check(status === 'alive', 'wrong-member', { node: n1.me, member, accused: 'n2', status });
  }
};

function ackOfN2(n1: Node): Message {
  return { kind: 'ack', sequence: sentOf(n1, 'ping').find(({ to }) => to === 'n2')?.message.sequence ?? 1 };
}

/** Each function prepares n1, and returns a message without updates that n2 has sent or that names n2. */
const messagesAboutN2: readonly ((n1: Node) => [from: string, message: Message])[] = [
  () => ['n2', { kind: 'ping', sequence: 7 }],
  () => ['n2', { kind: 'indirect-ping', sequence: 7, target: 'n3' }],
  () => ['n3', { kind: 'indirect-ping', sequence: 7, target: 'n2' }],
  () => ['n2', { kind: 'gossip' }],
  (n1) => {
    // The student's code starts the probe, because it may store more than `state.probe`. Only n2 can be its target.
    knows(n1, 'n3', 'left', 1);
    try {
      n1.fires('probe');
    } catch {
      // Step 1 reports a mistake in `onProbe`.
    }
    return ['n2', ackOfN2(n1)];
  },
  (n1) => {
    n1.hears('n3', { kind: 'indirect-ping', sequence: 7, target: 'n2' });
    return ['n2', ackOfN2(n1)];
  },
];

/** A message can be on its way while a member crashes or leaves. */
const lateMessages = (['left', 'dead'] as const).flatMap((status) =>
  messagesAboutN2.map(
    (prepare): GossipScenario =>
      (testNodes) => {
        const n1 = testNodes.member(['n1', 'n2', 'n3']);
        const [from, message] = prepare(n1);
        knows(n1, 'n2', status, 1);
        const before = entryOf(n1, 'n2');
        n1.hears(from, message);
        const after = entryOf(n1, 'n2');
        check(after === before, 'changed-without-update', { node: n1.me, from, kind: message.kind, before, after });
      },
  ),
);
