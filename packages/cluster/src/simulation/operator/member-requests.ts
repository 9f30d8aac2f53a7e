/**
 * Requests changes of the members as a client without `?version` does, while a partition separates the leader from other nodes.
 * Checks the responses, and that the cluster accepts writes after the partition, while one voter stays down.
 */
import type { StateSummary } from '@weekend/process';
import type { Address } from '@weekend/protocol';
import { lastTerm, membersAt, termAt } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { SimulatedClients } from '../clients/simulated-clients.ts';
import type { SimulatedCluster } from '../computer/simulated-cluster.ts';
import type { SimulatedNode } from '../computer/simulated-node.ts';
import { cutOf } from '../inject-fault.ts';
import { namesIn } from './operator.ts';

interface Change {
  method: 'PUT' | 'DELETE';
  id: Address;
  response: string;
}

export async function checkMemberRequests(cluster: SimulatedCluster, clients: SimulatedClients): Promise<void> {
  const { run, nodes, network } = cluster;
  await cluster.catchUp();
  const { leader } = cluster;
  if (!leader || nodes.length < 3) return;
  const random = new Random(run.plan.seed, 'member requests');
  const group = nodes.filter((node) => node === leader || random.happens(0.15));
  const others = nodes.filter((node) => !group.includes(node));
  const target = random.pick(nodes).id;
  // The requests concern different nodes, so none undoes the other. The added nodes never start, and stay learners.
  const changes = [requestChange(cluster, random.pick(group), random.happens(0.7) ? target : 'first')];
  await run.time.pass(random.pick([0, 0, random.between(1, 4 * run.plan.maxNetworkDelay)]));
  const ids = group.map(({ id }) => id);
  network.cuts.set(leader.id, cutOf('partition', ids, ''));
  run.record('partition', ids);
  await run.time.pass(random.pick([100, 1_000]));
  if (others.length > 0 && random.happens(0.3)) changes.push(requestChange(cluster, random.pick(others), 'second'));
  await run.time.pass(random.pick([100, 2_500]));

  const down = (random.happens(0.7) && cluster.leader) || random.pick(nodes);
  const running = nodes.filter((node) => node !== down);
  down.kill();
  run.record('crash', [down.id]);
  network.cuts.delete(leader.id);
  cluster.heal(running);
  const write = () => clients.write(random.pick(running), 'probe');
  await cluster.expect('majority-stuck', () => mayNeedStoppedNode(running) || write(), 'PUT /v1/kv');
  cluster.heal(nodes);
  await checkChanges(cluster, clients, await Promise.all(changes));
}

/** Asks `node` to remove `id` if it is a voter, and otherwise to add it. */
async function requestChange({ run }: SimulatedCluster, node: SimulatedNode, id: Address): Promise<Change> {
  const method = namesIn(node.state.voters).includes(id) ? 'DELETE' : 'PUT';
  run.record(method === 'PUT' ? 'add' : 'remove', [id]);
  const { text } = await node.request(method, `/v1/operator/raft/peer?id=${id}&address=${id}:1`);
  return { method, id, response: text };
}

/**
 * Returns whether the running nodes are no majority of the committed voters, or of a configuration that can still be committed. Raft
 * uses such a configuration at once (§6). It can no longer be committed after an entry of a later term was.
 */
function mayNeedStoppedNode(running: readonly SimulatedNode[]): boolean {
  const states = running.flatMap(({ raftState }) => raftState ?? []);
  const [latest] = states.toSorted((a, b) => b.commitIndex - a.commitIndex);
  if (!latest) return false;
  const committedTerm = termAt(latest.log, latest.commitIndex) ?? 0;
  const pending = states.filter(({ log }) => lastTerm(log) >= committedTerm).map((state) => membersAt(state));
  return [membersAt(latest, latest.commitIndex), ...pending].some(
    ({ members: { voters } }) => running.filter(({ id }) => voters.includes(id)).length <= voters.length / 2,
  );
}

/** Compares each `true` with the committed members, and keeps only the voters in the cluster. */
async function checkChanges(
  cluster: SimulatedCluster,
  clients: SimulatedClients,
  changes: readonly Change[],
): Promise<void> {
  let members: StateSummary = {};
  /** Returns whether the node has committed a write after these members, in the same term. */
  async function readMembers(leader: SimulatedNode): Promise<boolean> {
    members = leader.state;
    return (await clients.write(leader, 'probe')) && leader.state.term === members.term;
  }
  await cluster.expect('cluster-stuck', () => cluster.leader && readMembers(cluster.leader), 'PUT /v1/kv');
  const { voters, learners } = members;
  for (const { method, id, response } of changes)
    if (response === 'true' && namesIn(`${voters},${learners}`).includes(id) !== (method === 'PUT'))
      cluster.run.fail('wrong-response', `${method} peer?id=${id} → true\n≠ voters=${voters} learners=${learners}`);
  cluster.nodes = cluster.nodes.filter(({ id }) => namesIn(voters).includes(id));
}
