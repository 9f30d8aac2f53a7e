/** Tests linearizability with a primary and a backup: a write that was confirmed or read is never lost. */
import { linearizable } from '@weekend/checkers';
import type { Consistency, PrimaryBackup, View } from '@weekend/consistency';
import type { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { checkAllAnswered, checkConsistency } from '../check-history.ts';
import { primary } from '../kinds.ts';
import { primaryDies } from '../primary-dies.ts';
import { randomWalk } from '../random-walk.ts';
import { type Cluster, type MessageFilter, valuesOf } from '../replica-cluster.ts';
import { type Handler, runScenarios, two, withReplicas } from '../scenarios.ts';

const needed: readonly Handler[] = ['onPrimaryGet', 'onPrimaryPut', 'onReplicate', 'onReplicated', 'onView'];

export const throughThePrimary: MilestoneTest<Consistency> = (stage, randomOptions) =>
  runScenarios(stage, primary, needed, [
    withoutBackup,
    ...lastValues.map(readsAndWrites),
    readsOnlyConfirmedWrites,
    ...[[], ['b', 'c', 'c', null, null], Array.from({ length: 40 }, (_, i) => `v${i}`)].map(reversedMessages),
    repeatedReplicate,
    repeatedReplicated,
    backupRefusesClients,
    ...lastValues.map(backupDies),
    lateMessagesOfDeadPrimary,
    olderView,
    ...confirmationOrders.map(swappedConfirmations),
  ]) ??
  primaryDies(stage, needed) ??
  runScenarios(stage, primary, needed, [
    {
      randomOptions: { ...randomOptions, seeds: Math.ceil(randomOptions.seeds / 2) },
      setting: () => ({ nodes: two }),
      act(cluster, random) {
        const dies = random.pick([undefined, 'n1', 'n1', 'n2']);
        randomWalk(cluster, random, { steps: 30, clients: 3, keys, moves: true, repeats: random.happens(0.4) });
        if (dies) {
          replaces(cluster, dies, random);
          randomWalk(cluster, random, { steps: 15, clients: 3, keys, moves: true, names: 'd' });
        }
        cluster.flows();
        checkAllAnswered(cluster);
        const alive = cluster.sim.nodes.filter((node) => cluster.sim.isUp(node));
        for (const key of keys) for (const node of alive) cluster.get(node, key);
        checkConsistency(cluster.history(), linearizable);
      },
    },
  ]);

const keys = ['x', 'y'];

const view = (number: number, serving: string, backup: string | null): View => ({
  kind: 'View',
  number,
  primary: serving,
  backup,
});

/** Lets a replica die. Some of its messages arrive before the new view, some after it, and some never. */
function replaces(cluster: Cluster<PrimaryBackup>, dead: string, random: Random): void {
  const alive = dead === 'n1' ? 'n2' : 'n1';
  cluster.sim.crash(dead);
  for (const pendingRequest of cluster.pendingRequest)
    if (pendingRequest.node === dead && !pendingRequest.answer) cluster.givesUp(pendingRequest);
  for (const packet of cluster.onTheirWay) {
    const chance = random.below(3);
    if (chance === 0) cluster.deliver(packet);
    if (chance === 1) cluster.sim.drop(packet);
  }
  cluster.says(alive, view(2, alive, null));
}

const withoutBackup = withReplicas<PrimaryBackup>(['n1'], (cluster) => {
  cluster.answered(cluster.put('n1', 'x', 'a'), 'no-backup');
  cluster.reads('n1', 'x', 'a', 'confirmed');
});

const lastValues = [
  ['b', 'confirmed'],
  ['', 'empty-string'],
  [null, 'deleted'],
] as const;
type ExpectedValue = (typeof lastValues)[number];

const readsAndWrites = ([value, reason]: ExpectedValue) =>
  withReplicas<PrimaryBackup>(two, (cluster) => {
    cluster.reads('n1', 'x', null, 'never-written');
    for (const each of ['a', 'a', value]) {
      const put = cluster.put('n1', 'x', each);
      cluster.unanswered(put, 'backup-behind');
      cluster.flows();
      cluster.answered(put, 'all-arrived');
    }
    cluster.reads('n1', 'x', value, reason);
    const equalPuts = [value, value].map((each) => cluster.put('n1', 'z', each));
    cluster.flows();
    for (const put of equalPuts) cluster.answered(put, 'all-arrived');
    cluster.reads('n1', 'y', null, 'never-written');
    cluster.sim.crash('n1');
    cluster.says('n2', view(5, 'n2', null));
    cluster.reads('n2', 'x', value, value ? 'confirmed-before-view' : reason);
    for (const each of ['c', value]) cluster.answered(cluster.put('n2', 'x', each), 'no-backup');
    cluster.reads('n2', 'x', value, reason);
  });

/**
 * The backup has not received a write. The primary must not return its value to a reader, because the write is lost if the primary
 * dies.
 */
const readsOnlyConfirmedWrites = withReplicas<PrimaryBackup>(two, (cluster) => {
  const put = cluster.put('n1', 'x', 'a');
  const early = cluster.get('n1', 'x');
  cluster.loses();
  cluster.sim.crash('n1');
  cluster.givesUp(put);
  cluster.says('n2', view(2, 'n2', null));
  cluster.reads('n2', 'x', null, 'not-received');
  const isLost = early.answer?.kind === 'answered' && early.answer.value !== null;
  check(!isLost, 'read-of-lost-write', valuesOf(early, 'backup-behind'));
});

/**
 * Writes arrive at the backup in reverse order. The primary must not confirm any of them before the first one has
 * arrived. `between`: the values between the first and the last write.
 */
const reversedMessages = (between: readonly (string | null)[]) =>
  withReplicas<PrimaryBackup>(two, (cluster) => {
    const isNotFirst: MessageFilter<PrimaryBackup> = ({ message }) =>
      message.kind !== 'Replicate' || message.value !== 'a';
    const puts = ['a', ...between, 'c'].map((value) => cluster.put('n1', 'x', value));
    for (const packet of [...cluster.onTheirWay].reverse()) if (isNotFirst(packet)) cluster.deliver(packet);
    cluster.flows(isNotFirst);
    for (const put of puts) cluster.unanswered(put, 'backup-behind');
    const read = cluster.get('n1', 'x');
    cluster.flows();
    cluster.answered(read, 'all-arrived');
    for (const put of puts) cluster.answered(put, 'reordered');
    cluster.reads('n1', 'x', 'c', 'written-last');
    cluster.sim.crash('n1');
    cluster.says('n2', view(2, 'n2', null));
    cluster.reads('n2', 'x', 'c', 'written-last');
  });

const repeatedReplicate = withReplicas<PrimaryBackup>(two, (cluster) => {
  const first = cluster.sentIn(() => cluster.put('n1', 'x', 'a'));
  const copies = cluster.copies(first);
  cluster.flows((packet) => !copies.includes(packet));
  const put = cluster.put('n1', 'x', 'b');
  cluster.unanswered(put, 'backup-behind');
  cluster.flows((packet) => !copies.includes(packet));
  cluster.flows();
  cluster.sim.crash('n1');
  cluster.says('n2', view(2, 'n2', null));
  cluster.reads('n2', 'x', 'b', 'old-copy');
});

/** A repeated confirmation does not confirm later writes. */
const repeatedReplicated = withReplicas<PrimaryBackup>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.flows(({ to }) => to === 'n2');
  const copies = cluster.copies(cluster.onTheirWay);
  cluster.flows((packet) => !copies.includes(packet));
  const second = cluster.put('n1', 'x', 'b');
  cluster.flows(({ to }) => to !== 'n2');
  cluster.unanswered(second, 'backup-behind');
  cluster.flows();
  cluster.answered(second, 'all-arrived');
  cluster.reads('n1', 'x', 'b', 'confirmed');
});

const backupRefusesClients = withReplicas<PrimaryBackup>(two, (cluster) => {
  for (const ask of [{ key: 'x', value: 'a' }, { key: 'x' }]) {
    const request = cluster.ask('n2', ask);
    cluster.flows();
    check(request.answer?.kind === 'refused', 'backup-answered', valuesOf(request, 'serves-clients'));
  }
  cluster.reads('n1', 'x', null, 'refused');
  cluster.sim.crash('n1');
  cluster.says('n2', view(2, 'n2', null));
  cluster.reads('n2', 'x', null, 'refused');
});

const backupDies = ([value, reason]: ExpectedValue) =>
  withReplicas<PrimaryBackup>(two, (cluster) => {
    const waiting = [...Array.from({ length: 11 }, (_, i) => `v${i + 1}`), value].map((each) =>
      cluster.put('n1', 'x', each),
    );
    cluster.loses();
    cluster.sim.crash('n2');
    cluster.says('n1', view(2, 'n1', null));
    for (const put of waiting) cluster.answered(put, 'no-backup');
    cluster.reads('n1', 'x', value, reason);
    cluster.answered(cluster.put('n1', 'x', 'c'), 'no-backup');
    cluster.reads('n1', 'x', 'c', 'confirmed');
  });

const lateMessagesOfDeadPrimary = withReplicas<PrimaryBackup>(two, (cluster) => {
  const lost = cluster.put('n1', 'x', 'a');
  const copies = cluster.copies(cluster.onTheirWay);
  cluster.sim.crash('n1');
  cluster.givesUp(lost);
  cluster.says('n2', view(2, 'n2', null));
  cluster.delivers(copies);
  cluster.reads('n2', 'x', null, 'older-view');
  cluster.answered(cluster.put('n2', 'x', 'b'), 'no-backup');
  cluster.flows();
  cluster.reads('n2', 'x', 'b', 'older-view');
});

const olderView = withReplicas<PrimaryBackup>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.flows();
  cluster.sim.crash('n1');
  cluster.says('n2', view(2, 'n2', null));
  cluster.says('n2', view(1, 'n1', 'n2'));
  cluster.reads('n2', 'x', 'a', 'older-view');
});

/** The numbers of two or three writes, in the order in which their confirmations arrive. */
const confirmationOrders = [
  [2, 1],
  [1, 3, 2],
  [2, 1, 3],
  [2, 3, 1],
  [3, 1, 2],
  [3, 2, 1],
];

/** The backup receives the writes in order, but its confirmations overtake each other. Both copies must end with the last write. */
const swappedConfirmations = (order: readonly number[]) =>
  withReplicas<PrimaryBackup>(two, (cluster) => {
    const last = `v${order.length}`;
    const puts = order.map((_, i) => cluster.put('n1', 'x', `v${i + 1}`));
    cluster.flows(({ to }) => to === 'n2');

    for (const number of order) {
      cluster.flows(({ message }) => message.kind === 'Replicated' && message.number === number);
      // This read may wait, so only the check of the history judges its result.
      cluster.get('n1', 'x');
    }
    cluster.flows();
    for (const put of puts) cluster.answered(put, 'confirmations-arrived');
    cluster.reads('n1', 'x', last, 'backup-order');

    // If a late confirmation has lowered `applied`, this write gets a used number, and the backup ignores it.
    const next = cluster.put('n1', 'y', 'a');
    cluster.flows();
    cluster.answered(next, 'all-arrived');
    cluster.sim.crash('n1');
    cluster.says('n2', view(2, 'n2', null));
    cluster.reads('n2', 'x', last, 'confirmed-before-view');
    cluster.reads('n2', 'y', 'a', 'confirmed-before-view');

    checkConsistency(cluster.history(), linearizable);
  });
