/** Tests sequential consistency (Lamport, 1979): one replica numbers the writes, and all replicas apply them in this order. */
import { sequential as sequentialChecker } from '@weekend/checkers';
import type { Consistency, Sequential } from '@weekend/consistency';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { checkAllAnswered, checkConsistency, checkReplicasAgree } from '../check-history.ts';
import { sequential } from '../kinds.ts';
import { randomWalk } from '../random-walk.ts';
import { client, valuesOf } from '../replica-cluster.ts';
import { type Handler, runScenarios, three, two, withReplicas } from '../scenarios.ts';

const needed: readonly Handler[] = ['onSequentialGet', 'onSequentialPut', 'onForward', 'onOrdered'];

export const oneOrder: MilestoneTest<Consistency> = (stage, randomOptions) =>
  runScenarios(stage, sequential, needed, [
    writesAtEachReplica(['n1']),
    writesAtEachReplica(three),
    reversedMessages,
    waitsForGap,
    repeatedMuchLater,
    repeatedOrdered,
    notShownWithoutNumber,
    repliesWhereAsked,
    repliesWhenApplied,
    {
      randomOptions: { ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 2) },
      setting: (random) => ({ nodes: random.pick([two, three, three]) }),
      act(cluster, random) {
        randomWalk(cluster, random, { steps: 50, clients: 5, keys, repeats: random.happens(0.4) });
        cluster.flows();
        checkAllAnswered(cluster);
        checkConsistency(cluster.history(), sequentialChecker);
        checkReplicasAgree(cluster, keys);
      },
    },
  ]);

const keys = ['x', 'y'];

const writes = [
  ['a', 'all-arrived'],
  ['b', 'written-last'],
  ['a', 'written-last'],
  ['', 'empty-string'],
  [null, 'deleted'],
  [null, 'deleted'],
] as const;

const writesAtEachReplica = (nodes: readonly string[]) =>
  withReplicas<Sequential>(nodes, (cluster) => {
    for (const node of nodes)
      for (const [value, reason] of writes) {
        const put = cluster.put(node, 'x', value);
        cluster.flows();
        cluster.answered(put, reason === 'all-arrived' ? reason : 'new-write');
        for (const other of nodes) cluster.reads(other, 'x', value, reason);
      }
    cluster.reads('n1', 'y', null, 'never-written');
  });

/** The numbered writes arrive at n3 in reverse order. */
const reversedMessages = withReplicas<Sequential>(three, (cluster) => {
  for (let i = 1; i <= 40; i++) cluster.put('n1', 'x', `v${i}`);
  cluster.flows(({ to }) => to !== 'n3');
  for (const packet of [...cluster.onTheirWay].reverse()) cluster.deliver(packet);
  cluster.flows();
  cluster.reads('n3', 'x', 'v40', 'highest-number');
  checkReplicasAgree(cluster, ['x']);
});

/** The second write must not be visible without the first. */
const waitsForGap = withReplicas<Sequential>(three, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.flows(({ to }) => to !== 'n3');
  const first = cluster.onTheirWay;
  cluster.put('n1', 'y', 'b');
  cluster.flows((packet) => !first.includes(packet));
  const read = cluster.get('n3', 'y');
  const [y, x] = [read, cluster.get('n3', 'x')].map((request) => cluster.answered(request, 'reads-own-copy'));
  check(y === null || x === 'a', 'gap-skipped', valuesOf(read, 'cause-missing'));
  cluster.flows();
  cluster.reads('n3', 'x', 'a', 'all-arrived');
  cluster.reads('n3', 'y', 'b', 'all-arrived');
});

/** A copy of a write arrives after many other writes, some of them by the same client. */
const repeatedMuchLater = withReplicas<Sequential>(two, (cluster) => {
  const own = client('c1');
  const forwards = cluster.sentIn(() => cluster.put('n2', 'x', 'a', own));
  const copies = cluster.copies(forwards);
  cluster.flows((packet) => !copies.includes(packet));
  for (let i = 1; i <= 60; i++) {
    // Request 11 of c1 and request 1 of c11 are different writes.
    const put = cluster.put('n2', 'x', `v${i}`, i % 2 === 0 ? own : client(`c1${i}`));
    cluster.flows((packet) => !copies.includes(packet));
    cluster.answered(put, 'new-write');
  }
  cluster.flows();
  for (const node of two) cluster.reads(node, 'x', 'v60', 'old-copy');
});

const repeatedOrdered = withReplicas<Sequential>(two, (cluster) => {
  const put = cluster.put('n1', 'x', 'a');
  cluster.flows(({ to }) => to !== 'n2');
  const copies = cluster.copies(cluster.onTheirWay);
  cluster.put('n1', 'x', 'b');
  cluster.flows((packet) => !copies.includes(packet));
  cluster.flows();
  cluster.answered(put, 'all-arrived');
  cluster.reads('n2', 'x', 'b', 'old-copy');
  cluster.put('n1', 'x', 'c');
  cluster.flows();
  cluster.reads('n2', 'x', 'c', 'counts-once');
});

/** A replica must not show a write that has no number yet. Another write could still get a smaller number and change the order. */
const notShownWithoutNumber = withReplicas<Sequential>(two, (cluster) => {
  const reader = client('c9');
  cluster.put('n1', 'x', 'a');
  cluster.flows(({ to }) => to !== 'n2');
  const first = cluster.onTheirWay;
  cluster.put('n2', 'x', 'b');
  cluster.get('n2', 'x', reader);
  cluster.delivers(first);
  cluster.get('n2', 'x', reader);
  cluster.flows();
  cluster.reads('n2', 'x', 'b', 'all-arrived', reader);
  checkConsistency(cluster.history(), sequentialChecker);
});

/** The replica that received the request replies to the client. */
const repliesWhereAsked = withReplicas<Sequential>(three, (cluster) => {
  const own = client('c1');
  for (const value of ['a', 'a', null]) {
    const put = cluster.put('n3', 'x', value, own);
    cluster.flows(({ to }) => to !== 'n3');
    cluster.unanswered(put, 'not-applied-here');
    cluster.flows();
    cluster.answered(put, 'new-write');
    cluster.reads('n3', 'x', value, 'confirmed', own);
  }
});

const repliesWhenApplied = withReplicas<Sequential>(two, (cluster) => {
  const own = client('c1');
  cluster.put('n1', 'x', 'a');
  cluster.flows(({ to }) => to !== 'n2');
  const first = cluster.onTheirWay;
  const put = cluster.put('n2', 'y', 'b', own);
  cluster.flows((packet) => !first.includes(packet));
  // The sequencer may have sent the first write again, and then n2 can apply both.
  const isApplied = cluster.answered(cluster.get('n2', 'y'), 'reads-own-copy') === 'b';
  if (!isApplied) cluster.unanswered(put, 'not-applied-here');
  cluster.flows();
  cluster.answered(put, 'all-arrived');
});
