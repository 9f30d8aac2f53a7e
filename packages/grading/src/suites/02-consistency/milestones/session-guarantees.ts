/** Tests the four session guarantees (Terry et al., 1994), for a client that switches to another replica. */
import { causal as causalChecker, session, sessionGuarantees } from '@weekend/checkers';
import type { Causal, Consistency } from '@weekend/consistency';
import type { MilestoneTest } from '../../../suite.ts';
import { checkAllAnswered, checkConsistency, checkReplicasAgree } from '../check-history.ts';
import { causal } from '../kinds.ts';
import { randomWalk } from '../random-walk.ts';
import { client } from '../replica-cluster.ts';
import { type Handler, runScenarios, three, two, updatesWith, withReplicas } from '../scenarios.ts';

const needed: readonly Handler[] = ['newest', 'mergeClocks', 'compareClocks', 'onCausalGet', 'onCausalPut', 'onUpdate'];

export const sessionsKept: MilestoneTest<Consistency> = (stage, randomOptions) =>
  runScenarios(stage, causal, needed, [
    readYourWrites,
    monotonicReads,
    deletionWasSeen,
    monotonicWrites,
    ...['b', '', null].map(waitingWriteRunsOnce),
    writesFollowReads,
    newClientDoesNotWait,
    waitsForEverything,
    manyClientsWait,
    {
      randomOptions,
      setting: (random) => ({ nodes: random.pick([two, three, three]), ahead: { n1: random.below(2) * 1000 } }),
      act(cluster, random) {
        randomWalk(cluster, random, { steps: 60, clients: 4, keys, moves: true });
        cluster.flows();
        checkAllAnswered(cluster);
        checkConsistency(cluster.history(), causalChecker);
        for (const guarantee of sessionGuarantees)
          checkConsistency(cluster.history(), (history, model) => session(history, model, guarantee));
        checkReplicasAgree(cluster, keys);
      },
    },
  ]);

const keys = ['x', 'y'];

const readYourWrites = withReplicas<Causal>(two, (cluster) => {
  const moving = client('c1');
  cluster.put('n1', 'x', 'a', moving);
  const read = cluster.get('n2', 'x', moving);
  cluster.unanswered(read, 'client-saw-more');
  cluster.flows();
  cluster.found(read, 'a', 'client-saw-no-more');
});

const monotonicReads = withReplicas<Causal>(three, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.flows(updatesWith('a', 'n2'));
  const moving = client('c9');
  cluster.reads('n2', 'x', 'a', 'update-arrived', moving);
  const read = cluster.get('n3', 'x', moving);
  cluster.unanswered(read, 'client-saw-more');
  cluster.flows(updatesWith('a', 'n3'));
  cluster.found(read, 'a', 'client-saw-no-more');
});

/** One client deletes x at n1, and another one sees this. n2 still has the old value, and must not return it to them. */
const deletionWasSeen = withReplicas<Causal>(two, (cluster) => {
  cluster.put('n1', 'x', 'a');
  cluster.flows();
  const [writer, reader] = [client('c8'), client('c9')];
  cluster.put('n1', 'x', null, writer);
  cluster.reads('n1', 'x', null, 'deleted', reader);
  const reads = [writer, reader].map((moving) => cluster.get('n2', 'x', moving));
  for (const read of reads) cluster.unanswered(read, 'client-saw-more');
  cluster.flows();
  for (const read of reads) cluster.found(read, null, 'deleted');
});

const monotonicWrites = withReplicas<Causal>(three, (cluster) => {
  const moving = client('c1');
  cluster.put('n1', 'x', 'first', moving);
  const second = cluster.put('n2', 'y', 'second', moving);
  cluster.flows(updatesWith('second', 'n3'));
  cluster.reads('n3', 'y', null, 'cause-missing');
  cluster.flows();
  cluster.answered(second, 'all-arrived');
  cluster.reads('n3', 'x', 'first', 'all-arrived');
  cluster.reads('n3', 'y', 'second', 'all-arrived');
});

/** One client writes a post, another client a reply to it. A third client must not see the reply without the post. */
const writesFollowReads = withReplicas<Causal>(three, (cluster) => {
  cluster.put('n1', 'x', 'post');
  const moving = client('c9');
  cluster.reads('n1', 'x', 'post', 'written-here', moving);
  const reply = cluster.put('n2', 'y', 'reply', moving);
  cluster.flows(updatesWith('reply', 'n3'));
  cluster.reads('n3', 'y', null, 'cause-missing');
  cluster.flows(updatesWith('post', 'n2'));
  cluster.flows(updatesWith('reply', 'n3'));
  cluster.reads('n3', 'y', null, 'cause-missing');
  cluster.flows();
  cluster.answered(reply, 'all-arrived');
  cluster.reads('n3', 'y', 'reply', 'all-arrived');
});

const waitingWriteRunsOnce = (value: string | null) =>
  withReplicas<Causal>({ nodes: two, ahead: { n1: 1000 } }, (cluster) => {
    const moving = client('c1');
    cluster.put('n1', 'x', 'a', moving);
    const put = cluster.put('n2', 'x', value, moving);
    cluster.unanswered(put, 'client-saw-more');
    cluster.flows();
    cluster.answered(put, 'client-saw-no-more');
    for (const node of two) cluster.reads(node, 'x', value, 'newest-write');
    cluster.put('n1', 'x', 'c');
    cluster.flows();
    cluster.reads('n2', 'x', 'c', 'served-once');
  });

const newClientDoesNotWait = withReplicas<Causal>(two, (cluster) => {
  const moving = client('c8');
  cluster.put('n1', 'x', 'a', moving);
  const waits = cluster.get('n2', 'x', moving);
  cluster.reads('n2', 'x', null, 'client-saw-no-more');
  cluster.answered(cluster.put('n2', 'y', 'b'), 'client-saw-no-more');
  cluster.flows();
  cluster.found(waits, 'a', 'client-saw-no-more');
});

/** The client has seen a write of n1 and a write of n2. n3 must have both before it replies to this client. */
const waitsForEverything = withReplicas<Causal>(three, (cluster) => {
  const moving = client('c9');
  cluster.put('n1', 'x', 'a');
  cluster.put('n2', 'y', 'b');
  cluster.flows(updatesWith('b', 'n1'));
  cluster.reads('n1', 'x', 'a', 'written-here', moving);
  cluster.reads('n1', 'y', 'b', 'update-arrived', moving);
  const read = cluster.get('n3', 'y', moving);
  cluster.flows(updatesWith('a', 'n3'));
  cluster.unanswered(read, 'client-saw-more');
  cluster.flows(updatesWith('b', 'n3'));
  cluster.found(read, 'b', 'client-saw-no-more');
});

/** Each client waits only for the writes that it has seen. */
const manyClientsWait = withReplicas<Causal>(three, (cluster) => {
  const [first, second] = [client('c8'), client('c9')];
  cluster.put('n1', 'x', 'a', first);
  cluster.put('n2', 'y', 'b', second);
  const long = Array.from({ length: 12 }, (_, i) => cluster.get('n3', 'x', { ...first, name: `d${i + 1}` }));
  const short = cluster.get('n3', 'y', second);
  for (const read of [...long, short]) cluster.unanswered(read, 'client-saw-more');
  cluster.flows(updatesWith('b', 'n3'));
  cluster.found(short, 'b', 'client-saw-no-more');
  for (const read of long) cluster.unanswered(read, 'client-saw-more');
  cluster.flows();
  for (const read of long) cluster.found(read, 'a', 'all-arrived');
});
