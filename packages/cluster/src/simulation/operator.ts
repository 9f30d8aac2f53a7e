/** Changes the members of a simulated cluster with the steps of `weekend cluster add`, `remove` and `replace`. */
import type { Address } from '@weekend/protocol';
import type { SimulatedCluster } from './computer/simulated-cluster.ts';
import { type DiskImage, emptyImage } from './computer/simulated-disk.ts';
import type { SimulatedNode } from './computer/simulated-node.ts';
import type { MemberFault } from './plan.ts';

export class Operator {
  /** The change that is in progress. */
  current: MemberFault | undefined;
  readonly #cluster: SimulatedCluster;
  #added = 0;
  /** The latest version of the members that is known to be committed. A leader with an earlier one is outdated. */
  #version = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** Does nothing during another change, or if the cluster has too few or too many nodes for this one. */
  async change(kind: MemberFault, node: SimulatedNode): Promise<void> {
    const { run, nodes } = this.#cluster;
    const isPossible = kind === 'add' ? nodes.length < 5 : nodes.length >= (kind === 'remove' ? 2 : 3);
    if (this.current || !isPossible) return;
    this.current = kind;
    if (kind === 'add') await this.#add(`n${run.plan.nodes + ++this.#added}`);
    else if (kind === 'remove') await this.#remove(node);
    else if (kind === 'replace') await this.#replace(node);
    else await this.#loseDisk(kind, node, kind === 'old-disk' ? node.disk.copy() : emptyImage());
    this.current = undefined;
  }

  async #add(id: Address): Promise<void> {
    this.#cluster.run.record('add', [id]);
    this.#cluster.startEmpty(id);
    await this.#commit('PUT', id);
  }

  async #remove(node: SimulatedNode): Promise<void> {
    this.#cluster.run.record('remove', [node.id]);
    await this.#commit('DELETE', node.id);
    // As after `consul operator raft remove-peer`, the node keeps running in half of the runs.
    if (this.#cluster.run.plan.keepsRemovedNodes) this.#cluster.removed.push(node);
    else retire(node);
    this.#cluster.network.cuts.delete(node.id);
    this.#cluster.nodes = this.#cluster.nodes.filter((each) => each !== node);
  }

  async #replace(node: SimulatedNode): Promise<void> {
    this.#cluster.run.record('replace', [node.id]);
    retire(node);
    await this.#commit('DELETE', node.id);
    // A real process needs time to start. No message of the old one is on its way afterwards.
    await this.#cluster.run.time.pass(500);
    await this.#add(node.id);
  }

  /**
   * Starts a node from `image`, and replaces it later. A loss can be detected only if the node needs its peers and they
   * have seen a later state. So the node first restarts, and keeps its disk unless all peers have saved this run.
   */
  async #loseDisk(kind: MemberFault, node: SimulatedNode, image: DiskImage): Promise<void> {
    const { run, nodes, network } = this.#cluster;
    if (run.plan.nodes < 2 || namesIn(node.state.voters).length < 3) return;
    run.record('crash', [node.id], 0);
    node.kill();
    node.start();
    await run.time.pass(100);
    const runId = network.diskOf(node.id)?.position.runId;
    const isSavedBy = (peer: SimulatedNode) =>
      [...peer.disk.copy().keys.values()].some((text) => text.endsWith('}') && text.includes(`"${runId}"`));
    if (![...nodes, ...this.#cluster.removed].every(isSavedBy)) return;
    run.record(kind, [node.id]);
    node.kill();
    node.disk.restore(image);
    node.hasLostData = true;
    node.start();
    await run.time.pass(400);
    await this.#replace(node);
  }

  /** Repeats the request until the node is a voter (`PUT`) or no member (`DELETE`), and this is committed. */
  async #commit(method: 'PUT' | 'DELETE', id: Address): Promise<void> {
    const adds = method === 'PUT';
    await this.#cluster.run.time.until(() => {
      const { leader } = this.#cluster;
      if (!leader || Number(leader.state.members) < this.#version) return false;
      const { voters, learners, members, membersIndex, commitIndex } = leader.state;
      const isVoter = namesIn(voters).includes(id);
      const isMember = isVoter || namesIn(learners).includes(id);
      if (isMember !== adds)
        void leader.request(method, `/v1/operator/raft/peer?id=${id}&version=${members}&address=${id}:1`);
      const isDone = Number(membersIndex) <= Number(commitIndex) && (adds ? isVoter : !isMember);
      if (isDone) this.#version = Number(members);
      return isDone;
    }, Number.POSITIVE_INFINITY);
  }
}

const namesIn = (list: unknown): string[] => String(list).split(',');

function retire(node: SimulatedNode): void {
  node.kill();
  node.isRetired = true;
}
