/** Tests causal delivery (Birman, Schiper and Stephenson, 1991): no replica shows an effect before its cause. */
import type { Causal, Consistency } from '@weekend/consistency';
import type { Address } from '@weekend/protocol';
import type { MilestoneTest } from '../../../suite.ts';
import { everyCausalOrder } from '../causal-orders.ts';
import { checkReplicasAgree } from '../check-history.ts';
import { causal } from '../kinds.ts';
import { randomWalk } from '../random-walk.ts';
import { client } from '../replica-cluster.ts';
import {
  deletedBeforeItArrives,
  type Handler,
  laterWriteWins,
  olderWriteArrivesLast,
  runScenarios,
  three,
  two,
  updatesWith,
  withReplicas,
} from '../scenarios.ts';

const needed: readonly Handler[] = ['newest', 'onCausalGet', 'onCausalPut', 'onUpdate'];

export const causalDelivery: MilestoneTest<Consistency> = (stage, { seed, seeds }) =>
  runScenarios(stage, causal, needed, [
    appliedEverywhere,
    laterWriteWins((cluster) => cluster.flows()),
    conversation('x', 'y'),
    ownOrder,
    ownOrderBackwards,
    repeatedLater,
    repeatedWhileItWaits,
    concurrent({}),
    concurrent({ n1: 1000 }),
    concurrent({ n2: 1000 }),
    conversation('x', 'x'),
    deletedConcurrently,
    unknownKeyDeleted,
    deletedBeforeItArrives((cluster) => cluster.flows()),
    olderWriteArrivesLast((cluster, sender) => cluster.flows(({ from, to }) => from === sender && to === 'n3')),
    withoutMessages,
  ]) ??
  everyCausalOrder(stage, needed) ??
  runScenarios(stage, causal, needed, [
    {
      randomOptions: { seed, seeds: Math.ceil(seeds / 2) },
      setting: (random) => ({ nodes: three, ahead: { n1: random.below(2) * 1000 } }),
      act(cluster, random) {
        randomWalk(cluster, random, { steps: 40, clients: 6, keys, deletes: true });
        cluster.flows();
        checkReplicasAgree(cluster, keys);
      },
    },
  ]);

/** There are so many keys that a replica often receives the deletion of a key before any other update of this key. */
const keys = ['x', 'y', 'z', 'u', 'v', 'w'];

/**
 * A client writes a post at n1. Another client reads the post at n2 and writes a reply to it. n3 receives the reply before the
 * post.
 */
const conversation = (post: string, reply: string) =>
  withReplicas<Causal>(three, (cluster) => {
    cluster.put('n1', post, 'post');
    cluster.flows(updatesWith('post', 'n2'));
    cluster.reads('n2', post, 'post', 'update-arrived');
    cluster.put('n2', reply, 'reply');
    cluster.flows(updatesWith('reply', 'n3'));
    cluster.reads('n3', reply, null, 'cause-missing');
    cluster.flows(updatesWith('post', 'n3'));
    cluster.reads('n3', reply, 'reply', 'cause-arrived');
    cluster.flows();
    checkReplicasAgree(cluster, [post, reply]);
  });

const ownOrder = withReplicas<Causal>(two, (cluster) => {
  const first = cluster.sentIn(() => cluster.put('n1', 'x', 'a'));
  cluster.delivers(cluster.sentIn(() => cluster.put('n1', 'y', 'b')));
  cluster.reads('n2', 'y', null, 'cause-missing');
  cluster.delivers(first);
  cluster.reads('n2', 'y', 'b', 'all-arrived');
  cluster.reads('n2', 'x', 'a', 'all-arrived');
  cluster.put('n1', 'x', '');
  cluster.flows();
  cluster.reads('n2', 'x', '', 'empty-string');
});

const ownOrderBackwards = withReplicas<Causal>(two, (cluster) => {
  for (let i = 1; i <= 40; i++) cluster.put('n1', 'x', `v${i}`);
  for (const packet of [...cluster.onTheirWay].reverse()) cluster.deliver(packet);
  cluster.reads('n2', 'x', 'v40', 'all-arrived');
});

/** A copy of an old update arrives after a newer one. */
const repeatedLater = withReplicas<Causal>(two, (cluster) => {
  const first = cluster.sentIn(() => cluster.put('n1', 'x', 'a'));
  const copies = cluster.copies(first);
  cluster.delivers(first);
  cluster.delivers(cluster.sentIn(() => cluster.put('n1', 'x', 'b')));
  cluster.delivers(copies);
  cluster.reads('n2', 'x', 'b', 'old-copy');
  cluster.put('n1', 'x', 'c');
  cluster.flows();
  cluster.reads('n2', 'x', 'c', 'counts-once');
});

const repeatedWhileItWaits = withReplicas<Causal>(two, (cluster) => {
  const first = cluster.sentIn(() => cluster.put('n1', 'x', 'a'));
  const second = cluster.sentIn(() => cluster.put('n1', 'x', 'b'));
  const copies = [...cluster.copies(second), ...cluster.copies(second)];
  for (const packets of [second, copies, cluster.copies(first), first]) cluster.delivers(packets);
  cluster.reads('n2', 'x', 'b', 'counts-once');
  cluster.put('n1', 'x', 'c');
  cluster.flows();
  cluster.reads('n2', 'x', 'c', 'counts-once');
});

/** A replica replies to a write immediately. The write then reaches all replicas. */
const appliedEverywhere = withReplicas<Causal>(three, (cluster) => {
  cluster.answered(cluster.put('n1', 'x', 'a'), 'accepts-writes');
  cluster.reads('n1', 'x', 'a', 'written-here');
  cluster.flows();
  for (const node of three) cluster.reads(node, 'x', 'a', 'update-arrived');
  for (const writer of three) {
    cluster.put(writer, `k${writer.slice(1)}`, 'b');
    cluster.flows();
    for (const node of three) cluster.reads(node, `k${writer.slice(1)}`, 'b', 'cause-arrived');
  }
});

/** Concurrent writes can arrive in any order. All replicas must keep the same one. */
const concurrent = (ahead: Record<Address, number>) =>
  withReplicas<Causal>({ ahead, nodes: ['n1', 'n2', 'n3', 'n4'] }, (cluster) => {
    cluster.put('n1', 'x', 'a');
    cluster.put('n2', 'x', 'b');
    const versions = cluster.onTheirWay.flatMap(({ message }) => (message.kind === 'Update' ? [message.version] : []));
    const newer = versions.find((version) => versions.some((other) => other?.time < version?.time));
    cluster.flows(updatesWith('a', 'n3'));
    cluster.flows(updatesWith('b', 'n4'));
    cluster.reads('n3', 'x', 'a', 'independent');
    cluster.reads('n4', 'x', 'b', 'independent');
    cluster.flows();
    checkReplicasAgree(cluster, ['x']);
    if (newer) cluster.reads('n3', 'x', newer.value, 'higher-time');
  });

/** A key is deleted at n2 and written at n1 at the same time. All replicas must keep the same one of the two changes. */
const deletedConcurrently = withReplicas<Causal>(
  { nodes: ['n1', 'n2', 'n3', 'n4'], ahead: { n2: 1000 } },
  (cluster) => {
    cluster.put('n1', 'x', 'a');
    cluster.flows();
    const deletion = cluster.sentIn(() => cluster.put('n2', 'x', null));
    const write = cluster.sentIn(() => cluster.put('n1', 'x', 'b'));
    cluster.delivers(deletion.filter(({ to }) => to === 'n3'));
    cluster.delivers(write.filter(({ to }) => to === 'n4'));
    cluster.flows();
    checkReplicasAgree(cluster, ['x']);
  },
);

/**
 * n3 receives the deletion of a key that it never had, and an older write of this key a month later. A read in between changes
 * nothing.
 */
const unknownKeyDeleted = withReplicas<Causal>({ nodes: three, ahead: { n2: 1000 } }, (cluster) => {
  const deletion = cluster.sentIn(() => cluster.put('n2', 'x', null));
  cluster.put('n1', 'x', 'a');
  cluster.delivers(deletion);
  cluster.reads('n3', 'x', null, 'deleted');
  cluster.sleeps();
  cluster.put('n3', 'y', 'b');
  cluster.flows();
  checkReplicasAgree(cluster, ['x']);
});

/** No message arrives, and no client waits. Neither client sees the other's write, so this is not sequentially consistent. */
const withoutMessages = withReplicas<Causal>(two, (cluster) => {
  const [first, second] = [client('c1'), client('c2')];
  cluster.answered(cluster.put('n1', 'x', 'a', first), 'accepts-writes');
  cluster.answered(cluster.put('n2', 'y', 'b', second), 'accepts-writes');
  cluster.reads('n1', 'y', null, 'not-received', first);
  cluster.reads('n2', 'x', null, 'not-received', second);
});
