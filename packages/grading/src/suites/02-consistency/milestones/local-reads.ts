/**
 * Tests reads with sequential consistency: a replica reads its own copy without asking the others, so the value can be
 * outdated.
 */
import { sequential as sequentialChecker } from '@weekend/checkers';
import type { Consistency, Sequential } from '@weekend/consistency';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { checkConsistency } from '../check-history.ts';
import { sequential } from '../kinds.ts';
import { type Cluster, client } from '../replica-cluster.ts';
import { type Handler, runScenarios, three, two, withReplicas } from '../scenarios.ts';

const needed: readonly Handler[] = ['onSequentialGet', 'onSequentialPut', 'onForward', 'onOrdered'];

export const localReads: MilestoneTest<Consistency> = (stage) =>
  runScenarios(stage, sequential, needed, [sendsNoMessages, isOutdated, isOutdatedForOneOnly]);

function checkLocalRead(cluster: Cluster<Sequential>, node: string): void {
  const sent = cluster.onTheirWay.length;
  cluster.answered(cluster.get(node, 'x'), 'reads-own-copy');
  check(cluster.onTheirWay.length === sent, 'read-sent-messages', { node });
}

const sendsNoMessages = withReplicas<Sequential>(three, (cluster) => {
  for (const node of three) checkLocalRead(cluster, node);
  cluster.put('n2', 'x', 'a');
  checkLocalRead(cluster, 'n2');
  cluster.flows();
  for (const node of three) checkLocalRead(cluster, node);
});

/** A write is confirmed, and a later read returns the old value. A linearizable register would not allow this. */
const isOutdated = withReplicas<Sequential>(two, (cluster) => {
  const put = cluster.put('n1', 'x', 'a');
  cluster.flows(({ to }) => to !== 'n2');
  cluster.answered(put, 'applied-here');
  cluster.reads('n2', 'x', null, 'disconnected');
  checkConsistency(cluster.history(), sequentialChecker);
});

/** The writer reads its own write, while n2 still returns the old value. */
const isOutdatedForOneOnly = withReplicas<Sequential>(three, (cluster) => {
  const own = client('c1');
  cluster.put('n3', 'x', 'a', own);
  cluster.flows(({ to }) => to !== 'n2');
  cluster.reads('n3', 'x', 'a', 'confirmed', own);
  cluster.reads('n2', 'x', null, 'disconnected');
  cluster.flows();
  cluster.reads('n2', 'x', 'a', 'all-arrived');
  checkConsistency(cluster.history(), sequentialChecker);
});
