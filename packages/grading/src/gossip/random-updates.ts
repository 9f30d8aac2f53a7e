/** Sends random updates to one member, and compares what it forwards with a model. */
import { type Membership, type MemberUpdate, statuses, type Update } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import type { RandomOptions, RuleViolation } from '../suite.ts';
import { check } from './check.ts';
import { isNewer } from './precedence.ts';
import { hearsUpdates, type Node, names, runGossipScenarios, sentUpdates, update } from './test-members.ts';

/** Events take part if `onEvent` is one of the `needed` handlers. */
export const randomUpdates = (
  stage: Membership,
  needed: readonly (keyof Membership)[],
  { seed, seeds }: RandomOptions,
): RuleViolation | undefined =>
  runGossipScenarios(
    stage,
    needed,
    Array.from({ length: Math.ceil(seeds / 10) }, (_, i) => ({
      seed: seed + i,
      events: 14,
      act(testNodes, steps) {
        const updates = steps.map((step) =>
          drawUpdate(new Random(seed + i, `update ${step}`), needed.includes('onEvent')),
        );
        checkForwarding(testNodes.member(names(6)), updates);
      },
    })),
  );

function drawUpdate(random: Random, hasEvents: boolean): Update {
  if (hasEvents && random.happens(0.5))
    return {
      kind: 'event',
      time: random.between(1, 3),
      name: random.pick(['deploy', 'n4']),
      payload: random.pick(['', 'v1']),
    };
  const member = random.pick(['n1', 'n4', 'n5', 'n6', 'n7']);
  // n7 is a new member.
  const kind = member === 'n7' ? 'alive' : random.pick(statuses);
  return update(kind, member, random.between(1, 3), kind === 'alive' || kind === 'left' ? member : 'n3');
}

/** Each event and the newest update about each member must be forwarded. Repeating them afterwards causes no new message. */
function checkForwarding(node: Node, updates: readonly Update[]): void {
  const sent = updates.flatMap((each) => {
    hearsUpdates(node, 'n2', each);
    return sentUpdates(node);
  });
  sent.push(...drain(node));
  const aboutOthers = updates.filter((each) => each.kind === 'event' || each.member !== node.me);
  for (const each of aboutOthers) if (each.kind === 'event' || isNewest(each, updates)) checkSent(node, sent, each);
  hearsUpdates(node, 'n2', ...aboutOthers);
  const [again] = drain(node);
  check(again === undefined, 'old-news-again', { node: node.me, update: again ? formatUpdate(again) : '' });
}

function isNewest(candidate: MemberUpdate, all: readonly Update[]): boolean {
  const statement = ({ kind, incarnation }: MemberUpdate) => ({ status: kind, incarnation });
  const isKnownAtStart = candidate.member !== 'n7' && candidate.kind === 'alive' && candidate.incarnation === 1;
  return (
    !isKnownAtStart &&
    !all.some(
      (each) =>
        each.kind !== 'event' && each.member === candidate.member && isNewer(statement(each), statement(candidate)),
    )
  );
}

/** Checks that an update is among the `sent` ones more than once, because a single message can be lost. */
export function checkSent(node: Node, sent: readonly Update[], expected: Update): void {
  const text = formatUpdate(expected);
  const times = sent.filter((each) => formatUpdate(each) === text).length;
  check(times > 1, 'update-dropped', { node: node.me, update: text, times });
}

/** Pings the member from n2 until its acks have no updates. Returns the updates, including those of its last handler call. */
export function drain(node: Node): Update[] {
  const sent = sentUpdates(node);
  for (let sequence = 1; ; sequence++) {
    node.hears('n2', { kind: 'ping', sequence });
    if (sentUpdates(node).length === 0) return sent;
    check(sequence < 200, 'never-silent', { node: node.me });
    sent.push(...sentUpdates(node));
  }
}

const formatUpdate = (each: Update): string =>
  each.kind === 'event'
    ? `event ${each.name}("${each.payload}")@${each.time}`
    : `${each.member} ${each.kind}@${each.incarnation}`;
