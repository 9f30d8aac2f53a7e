/**
 * §7, Figure 13: tests that the parts of a snapshot can be lost, repeated and reordered, and mixed with the parts of an older
 * snapshot.
 */

import type { Index, InstallSnapshot, Snapshots, Term } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { type RandomScenario, withOddInput } from '../../../scenario.ts';
import type { MilestoneTest, RandomOptions } from '../../../suite.ts';
import { heartbeatRefused, ofKind } from '../../raft/messages.ts';
import { randomScenarios } from '../../raft/random-runs.ts';
import { check } from '../check.ts';
import { checkState, type Node } from '../check-node.ts';
import { chunkSize, history, onePart, partsOfSnapshot, term } from '../history.ts';
import { catchesUp, type Delivery, sendsSnapshotTo } from '../snapshot-receiver.ts';
import {
  append,
  commitUntilSnapshot,
  installs,
  makeLeader,
  receive,
  type StartNode,
  type TestCase,
  testOf,
} from '../test-nodes.ts';
import { install, installCases } from './install.ts';
import { outdatedCases, outdatedSnapshot } from './outdated-snapshot.ts';

export const chunks: MilestoneTest<Snapshots> = async (...test) => {
  const violation = await unreliableParts(...test);
  if (violation) return violation;
  // Repeats only milestones that pass with one part, so that their mistakes do not cost the points of this one too.
  for (const [withOnePart, cases] of [
    [install, installCases],
    [outdatedSnapshot, outdatedCases],
  ] as const) {
    const inParts = (await withOnePart(...test)) ? undefined : await testOf(handlers, () => cases(chunkSize))(...test);
    if (inParts) return inParts;
  }
  return undefined;
};

const handlers = [
  'take',
  'onWritten',
  'onRestored',
  'sendSnapshot',
  'onInstallSnapshot',
  'onInstallSnapshotReply',
] as const;

const unreliableParts = testOf(handlers, (randomOptions) => [
  ...deliveries.map(sends),
  leadsAgain,
  twoFollowers,
  interrupted,
  ...[1, 2, 3].map((count) => startsAgain(count, 14, term)),
  startsAgain(2, 15, term),
  ...[7, 12, 14, 15].map((lastIndex) => startsAgain(2, lastIndex, term + 1)),
  // Both snapshots have the same last term and the same number of parts.
  ...[term, term + 1].map((leaderTerm) => startsAgain(2, 22, leaderTerm, 21)),
  ...straysFor(randomOptions),
  ...[0, 1, 3].map(losesOnePart),
  ...[chunkSize, onePart].map(losesEachPartOnce),
  ...[1, -2, -1].map((position) => withOddInput('reply', losesItsReply(position))),
  withOddInput('parts', manyParts),
  withOddInput('stop', oneFollowerStops),
  ...[1, 2].map((chunk) => withOddInput('reply', keepsItsParts(chunk))),
]);

/** For each scenario, what happens to the parts of the snapshot that the student's leader sends, one after another. */
const deliveries: readonly (readonly Delivery[])[] = [
  [],
  ['lost', null, 'lost', 'lost'],
  // The follower is down for a while.
  Array.from({ length: 30 }, () => 'lost' as const),
  ['twice', 'twice', 'twice'],
  [null, 'restart'],
  [null, null, 'restart', 'twice'],
];

const sends =
  (each: readonly Delivery[]): TestCase =>
  (start) =>
    catchesUp(start(history.slice(0, 14)), each);

const losesEachPartOnce =
  (size: number): TestCase =>
  (start) =>
    catchesUp(
      start(history.slice(0, 14), size),
      partsOfSnapshot(14, term, size).flatMap(() => ['lost', null] as const),
    );

/** The reply to one part is lost, so the leader repeats this part. A negative `position` counts from the end. */
const losesItsReply =
  (position: number): TestCase =>
  (start) => {
    const [node, parts] = [start(), partsOfSnapshot(15)];
    const delivered = parts.slice(0, (parts.at(position)?.chunk ?? 0) + 1);
    for (const part of delivered) receive(node, part);
    installs(node, parts, delivered.length - 1, new Set(delivered.keys()));
  };

/**
 * Every leader repeats a part after a lost reply. If the follower then starts again, a large snapshot rarely arrives.
 * `chunk` is not the first part, which may start a new transfer (Figure 13, rule 2), and not the last one, which ends it.
 */
const keepsItsParts =
  (chunk: number): TestCase =>
  (start) => {
    const node = start();
    const parts = partsOfSnapshot(15);
    for (const part of parts.slice(0, chunk + 1)) receive(node, part);
    for (const part of parts.slice(chunk)) {
      receive(node, part);
      for (const { message } of ofKind('InstallSnapshotReply', node.sent))
        check(message.nextChunk >= chunk, 'earlier-part-requested', {
          node: node.me,
          chunk,
          requested: message.nextChunk,
        });
    }
  };

/** A transfer that makes progress must not expire. This one has a part every 100 ms. The added parts differ only in their spaces. */
const manyParts: TestCase = (start) => {
  const [node, parts] = [start(), partsOfSnapshot(14)];
  const chunkCount = 110;
  const padded = Array.from({ length: chunkCount }, (_, chunk) => ({
    ...(parts[0] as InstallSnapshot),
    chunk,
    chunkCount,
    data: parts[chunk]?.data ?? '{}'.padEnd(chunk),
  }));
  installs(node, padded, 0, new Set(), 100);
};

/** n3 requests a part and then stops. n2 must still get the snapshot. */
const oneFollowerStops: TestCase = (start) => {
  const node = start();
  installs(node, partsOfSnapshot(14));
  makeLeader(node);
  const { currentTerm } = node.state;
  for (let round = 0; round < 5; round++) {
    node.hears('n3', heartbeatRefused(currentTerm));
    node.fires('heartbeat');
  }
  node.hears('n3', { kind: 'InstallSnapshotReply', term: currentTerm, lastIndex: 14, nextChunk: 1 });
  // A leader may serve one follower at a time, if it gives up on a silent one.
  node.now += 10_000;
  sendsSnapshotTo('n2', node, [], { stopped: 'n3' });
};

/** Replies arrive after the leader has stepped down, and after it has won again. They belong to a larger, older snapshot. */
const leadsAgain: TestCase = (start) => {
  const node = start();
  const parts = partsOfSnapshot(15);
  const late = { kind: 'InstallSnapshotReply', term: term - 1, lastIndex: 15, nextChunk: parts.length - 1 } as const;
  installs(node, partsOfSnapshot(16));
  node.hears('n2', late);
  makeLeader(node);
  node.hears('n2', late);
  sendsSnapshotTo('n2', node);
};

/** The leader sends its snapshot to two followers at the same time. n3 restarts again and again, which must not delay n2. */
const twoFollowers: TestCase = (start) => {
  const node = start();
  installs(node, partsOfSnapshot(14));
  makeLeader(node);
  sendsSnapshotTo('n2', node, [], { unstable: 'n3' });
};

/**
 * A follower may drop its parts for part 0 or for a part that comes too early, but not for a repeated part 1 (`keepsItsParts`).
 * A leader may send the `unexpected` part after part 2 was lost. But if the same file drops its parts for that part, a large
 * snapshot rarely arrives. So n1 is first the follower, and then the leader.
 */
const losesOnePart =
  (unexpected: number): TestCase =>
  (start) => {
    const node = start();
    const parts = partsOfSnapshot(15);
    const delivered = [0, 1, unexpected];
    for (const chunk of delivered) receive(node, parts[chunk] as InstallSnapshot);
    if (!ofKind('InstallSnapshotReply', node.sent).some(({ message }) => message.nextChunk < 2)) return;
    installs(node, parts, 0, new Set(delivered));
    makeLeader(node);
    sendsSnapshotTo('n2', node, [null, null, 'lost'], { dropsAt: unexpected });
  };

/** The leader sends the first part of a snapshot, but never the others. The follower receives the entries instead. */
const interrupted: TestCase = (start) => {
  const node = start();
  for (const part of partsOfSnapshot(5).slice(0, 1)) receive(node, part);
  commitUntilSnapshot(node);
};

/** The follower has `count` parts of a snapshot. Then a leader begins with part 0 of the same snapshot, or of another one. */
const startsAgain =
  (count: number, lastIndex: Index, leaderTerm: Term, before: Index = 14): TestCase =>
  (start) => {
    const node = start();
    for (const part of partsOfSnapshot(before).slice(0, count)) receive(node, part);
    installs(node, partsOfSnapshot(lastIndex, leaderTerm), 0, new Set(lastIndex === before ? Array(count).keys() : []));
  };

/**
 * Delivers parts of several snapshots and entries in any order. The node also writes snapshots of its own, and crashes. Then the
 * latest leader sends its snapshot, beginning with any part.
 */
const straysFor = (options: RandomOptions): RandomScenario<StartNode>[] =>
  randomScenarios(options, { label: 'event', seedsPerRun: 4, events: 12 }, (start, randoms, { seed }) => {
    const random = new Random(seed, 'scenario');
    const node = start(history.slice(0, random.below(4)));
    const delivered = new Set<string>();
    let stored = 0;
    for (const each of randoms) {
      happens(node, each, delivered);
      stored = Math.max(stored, acknowledged(node));
      checkState(node, stored);
    }
    installsLatest(node, random, delivered);
    checkState(node, stored);
  });

const lastIndexes = [5, 7, 10, 12, 14];

function happens(node: Node, random: Random, delivered: Set<string>): void {
  const kind = random.below(10);
  if (kind < 6) {
    const parts = partsOfSnapshot(random.pick(lastIndexes));
    for (const part of kind < 4 ? [random.pick(parts)] : parts) {
      receive(node, part);
      delivered.add(nameOf(part));
    }
  } else if (kind < 8) {
    const prev = random.below(14);
    const end = prev + random.below(4);
    append(node, prev, end, random.below(end + 1));
  } else if (kind === 8) node.fires('snapshot');
  else node.crashes();
}

/** Returns the last entry that the node has acknowledged in its last handler call. */
const acknowledged = ({ sent }: Node): Index =>
  Math.max(
    0,
    ...sent.map(({ message }) => (message.kind === 'AppendEntriesReply' && message.success ? message.matchIndex : 0)),
  );

/** The leader of the next term can have an older snapshot than the leader before it. */
function installsLatest(node: Node, random: Random, delivered: ReadonlySet<string>): void {
  const isNewLeader = random.below(2) === 0;
  const lastIndex = isNewLeader ? random.pick(lastIndexes) : 14;
  const parts = partsOfSnapshot(lastIndex, isNewLeader ? term + 1 : term);
  const known = parts.filter((part) => delivered.has(nameOf(part))).map(({ chunk }) => chunk);
  installs(node, parts, random.below(parts.length), new Set(known));
}

const nameOf = ({ snapshot, chunk }: InstallSnapshot): string => `${snapshot.lastIndex}/${chunk}`;
