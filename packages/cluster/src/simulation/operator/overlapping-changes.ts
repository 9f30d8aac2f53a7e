/** Plays an operator who changes the members during a fault of the leader, and sends the next change before the last one is complete. */
import type { Random } from '@weekend/simulator';
import type { SimulatedClients } from '../clients/simulated-clients.ts';
import type { SimulatedCluster } from '../computer/simulated-cluster.ts';
import type { SimulatedNode } from '../computer/simulated-node.ts';
import { cutOf } from '../inject-fault.ts';
import { namesIn } from './operator.ts';

export class OverlappingChanges {
  readonly #cluster: SimulatedCluster;
  readonly #clients: SimulatedClients;
  readonly #random: Random;

  constructor(cluster: SimulatedCluster, clients: SimulatedClients, random: Random) {
    this.#cluster = cluster;
    this.#clients = clients;
    this.#random = random;
  }

  async run(): Promise<void> {
    const [cluster, random] = [this.#cluster, this.#random];
    const { time } = cluster.run;
    await time.until(() => cluster.leader, 1_000);
    const { leader } = cluster;
    if (!leader) return;
    const fault = random.pick(['stall', 'partition', 'both'] as const);
    if (fault !== 'stall') this.#partition(leader);
    // After the longer wait, the other side may have a leader of its own.
    await time.pass(random.pick([0, 0, 500]));
    if (fault !== 'partition') this.#stall(leader);
    for (let count = random.between(1, 4); count > 0; count--) {
      this.#sendRequests();
      await time.pass(random.between(0, 2 * cluster.run.plan.maxNetworkDelay));
      this.#change(random.happens(0.8) ? leader : (cluster.leader ?? leader));
      await time.pass(random.pick([5, 50, 200]));
    }
    if (random.happens(0.6)) await this.#cutPower(leader);
    this.#sendRequests();
    await time.pass(100);
    cluster.heal(cluster.nodes.filter(({ process }) => process));
  }

  /** Asks the leader, or one of its followers, to add or remove any node. */
  #change(leader: SimulatedNode): void {
    const { nodes, run } = this.#cluster;
    const asked = this.#random.pick([leader, ...nodes.filter(({ state }) => state.leader === leader.id)]);
    const { id, host } = this.#random.happens(0.3) ? leader : this.#random.pick(nodes);
    const isVoter = namesIn(asked.state.voters).includes(id);
    run.record(isVoter ? 'remove' : 'add', [id]);
    const query = `id=${id}&address=${host}:1&version=${asked.state.members}`;
    void asked.request(isVoter ? 'DELETE' : 'PUT', `/v1/operator/raft/peer?${query}`);
  }

  /** Sends a read, and sometimes a write, to each node that acts as a leader. */
  #sendRequests(): void {
    for (const node of this.#cluster.nodes.filter(({ state }) => state.role === 'leader')) {
      const mode = this.#random.pick(['consistent', 'default'] as const);
      void this.#clients.send(node, { kind: 'get', key: 'operator', mode });
      if (this.#random.happens(0.5)) void this.#clients.write(node, 'operator');
    }
  }

  /** Separates the leader and some other nodes from the rest. Replaces the leader's earlier partition. */
  #partition(leader: SimulatedNode): void {
    const { nodes, network, run } = this.#cluster;
    const group = nodes.filter((node) => node === leader || this.#random.happens(0.4)).map(({ id }) => id);
    network.cuts.set(leader.id, cutOf('partition', group, ''));
    run.record('partition', group);
  }

  #stall(node: SimulatedNode): void {
    node.disk.isStalled = true;
    this.#cluster.run.record('stalled-disk', [node.id]);
  }

  /** Restarts the leader, perhaps in another partition, and waits for the elections. */
  async #cutPower(leader: SimulatedNode): Promise<void> {
    const { run, network } = this.#cluster;
    run.record('power-failure', [leader.id]);
    leader.kill();
    leader.disk.losePower();
    leader.disk.isStalled = false;
    await run.time.pass(20);
    if (this.#random.happens(0.5)) this.#partition(leader);
    else network.cuts.delete(leader.id);
    leader.start();
    await run.time.pass(800);
  }
}
