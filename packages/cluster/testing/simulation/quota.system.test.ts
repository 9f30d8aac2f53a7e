/** Runs random requests and faults against a store that has room for about three keys. */
import { expect, test } from 'vitest';
import { SimulatedClients } from '../../src/simulation/clients/simulated-clients.ts';
import type { SimulatedCluster } from '../../src/simulation/computer/simulated-cluster.ts';
import { injectFault } from '../../src/simulation/inject-fault.ts';
import { checkResponses } from '../../src/simulation/model/check-responses.ts';
import { startCluster } from '../../src/simulation/operator/first-start.ts';
import { Operator } from '../../src/simulation/operator/operator.ts';
import { type Plan, planOf } from '../../src/simulation/plan.ts';
import { runPlan } from '../../src/simulation/run-plan.ts';
import { references, seeds } from './scripted-runs.ts';

const planWithQuota = (seed: number): Plan => ({
  ...planOf(seed),
  quota: 400,
  firstStart: 'prepared',
  hasSnapshots: true,
  firstIndex: 0,
  keys: 8,
  clients: 5,
  maxPause: 60,
  duration: 2_000,
  faults: planOf(seed).faults.filter(({ at }) => at < 2_000),
  requests: ['write', 'write', 'write', 'transaction', 'delete', 'read'],
});

/** Returns the number of refused writes. `checkResponses` fails the run if one of them is in the log. */
async function runWithFaults(cluster: SimulatedCluster): Promise<number> {
  const { run, observer } = cluster;
  const clients = new SimulatedClients(cluster);
  const operator = new Operator(cluster);
  await startCluster(cluster);
  run.faultsEnd = run.time.now + run.plan.duration;
  for (let i = 0; i < run.plan.clients; i++) void clients.runClient(i);
  for (const fault of run.plan.faults) run.time.after(fault.at, () => injectFault(cluster, operator, fault));
  await run.time.pass(run.plan.duration);

  cluster.heal(cluster.nodes);
  await cluster.expect('cluster-stuck', () => clients.calls.every(({ end }) => end) && !operator.current, 'HTTP');
  await cluster.catchUp();
  for (const { raftState } of cluster.nodes) {
    const sizes = raftState?.kv.machine.pairs.map(({ key, value }) => key.length + value.length + 100);
    expect(raftState?.usage?.size).toBe(sizes?.reduce((sum, size) => sum + size, 0));
  }

  const [node] = cluster.nodes;
  if (!node) throw new Error('The cluster has no node');
  const deleteAll = async () => (await clients.send(node, { kind: 'delete-tree', prefix: '' })).status === 200;
  await cluster.expect('cluster-stuck', deleteAll, 'DELETE /v1/kv');
  await cluster.expect('cluster-stuck', () => clients.write(node, 'probe'), 'PUT /v1/kv');
  checkResponses(run, clients.calls, observer.replayLog());
  return clients.calls.filter(({ end }) => end?.response.status === 507).length;
}

test.for(seeds(20))('seed %i: a refused write is never stored, and a deletion makes room', async (seed) => {
  let refused = 0;
  const { problem } = await runPlan(planWithQuota(seed), references, async (cluster) => {
    refused = await runWithFaults(cluster);
    return undefined;
  });
  expect(problem).toBeUndefined();
  expect(refused).toBeGreaterThan(0);
});
