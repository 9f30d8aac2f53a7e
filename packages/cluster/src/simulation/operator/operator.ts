/** Changes the members of a simulated cluster with the steps of `weekend cluster add`, `remove` and `replace`. */
import type { Address, Millis } from '@weekend/protocol';
import type { SimulatedCluster } from '../computer/simulated-cluster.ts';
import type { SimulatedNode } from '../computer/simulated-node.ts';
import type { MemberFault } from '../plan.ts';

export class Operator {
  /** The change that is in progress. */
  current: MemberFault | undefined;
  readonly #cluster: SimulatedCluster;
  /** The latest version of the members that is known to be committed. A leader with an earlier one is outdated. */
  #version = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** Does nothing during another change, or if the cluster has too few or too many nodes for this one. */
  async change(kind: MemberFault, node: SimulatedNode): Promise<void> {
    const { machines, nodes } = this.#cluster;
    const isPossible = kind === 'add' ? nodes.length < 5 : nodes.length >= (kind === 'remove' ? 2 : 3);
    if (this.current || !isPossible) return;
    this.current = kind;
    if (kind === 'add') await this.#add(`n${machines.size + 1}`);
    else if (kind === 'remove') await this.#remove(node);
    else if (kind === 'replace') await this.#replace(node);
    else if (namesIn(node.state.voters).length >= 3)
      await (kind === 'old-disk' ? this.#useOldCopy(node) : this.#loseDisk(node));
    this.current = undefined;
  }

  async #add(id: Address): Promise<void> {
    this.#cluster.run.record('add', [id]);
    this.#cluster.startEmpty(id);
    await this.commit('PUT', id);
  }

  async #remove(node: SimulatedNode): Promise<void> {
    this.#cluster.run.record('remove', [node.id]);
    await this.commit('DELETE', node.id);
    // As after `consul operator raft remove-peer`, the node keeps running in half of the runs.
    if (this.#cluster.run.plan.keepsRemovedNodes) this.#cluster.removed.push(node);
    else retire(node);
    this.#cluster.network.cuts.delete(node.id);
    this.#cluster.nodes = this.#cluster.nodes.filter((each) => each !== node);
  }

  async #replace(node: SimulatedNode): Promise<void> {
    this.#cluster.run.record('replace', [node.id]);
    retire(node);
    await this.commit('DELETE', node.id);
    // A real process needs time to start. No message of the old one is on its way afterwards.
    await this.#cluster.run.time.pass(500);
    await this.#add(node.id);
  }

  /** Restarts a node with an empty disk and its usual flags, and replaces it later. */
  async #loseDisk(node: SimulatedNode): Promise<void> {
    // If its flags name no other node, it would found a second cluster.
    if (node.flags.nodes.every((id) => id === node.id)) return;
    this.#cluster.run.record('empty-disk', [node.id]);
    node.empty();
    node.start();
    await this.#cluster.run.time.pass(400);
    await this.#replace(node);
  }

  /**
   * Starts a node from a copy of its disk, and replaces it later. This can be detected only if its peers have seen a later state. So
   * the node first restarts, and keeps its disk unless all peers have saved this run.
   */
  async #useOldCopy(node: SimulatedNode): Promise<void> {
    const { run, nodes, network } = this.#cluster;
    const image = node.disk.copy();
    run.record('crash', [node.id], 0);
    node.kill();
    node.start();
    await run.time.pass(100);
    const runId = network.partyOf(node.id)?.disk.position.runId;
    const isSavedBy = (peer: SimulatedNode) =>
      [...peer.disk.copy().keys.values()].some((text) => text.endsWith('}') && text.includes(`"${runId}"`));
    if (![...nodes, ...this.#cluster.removed].every(isSavedBy)) return;
    run.record('old-disk', [node.id]);
    node.kill();
    node.disk.restore(image);
    node.hasLostData = true;
    node.start();
    await run.time.pass(400);
    await this.#replace(node);
  }

  /** Repeats the request until the node is a voter (`PUT`) or no member (`DELETE`), and this is committed. Returns false after the timeout. */
  commit(method: 'PUT' | 'DELETE', id: Address, timeout: Millis = Number.POSITIVE_INFINITY): Promise<boolean> {
    const adds = method === 'PUT';
    return this.#cluster.run.time.until(() => {
      const { leader } = this.#cluster;
      if (!leader || Number(leader.state.members) < this.#version) return false;
      const { voters, learners, members, membersIndex, commitIndex } = leader.state;
      const isVoter = namesIn(voters).includes(id);
      const isMember = isVoter || namesIn(learners).includes(id);
      if (isMember !== adds)
        void leader.request(
          method,
          `/v1/operator/raft/peer?id=${id}&version=${members}&address=${this.#cluster.hostOf(id)}:1`,
        );
      const isDone = Number(membersIndex) <= Number(commitIndex) && (adds ? isVoter : !isMember);
      if (isDone) this.#version = Number(members);
      return isDone;
    }, timeout);
  }
}

export const namesIn = (list: unknown): string[] => String(list).split(',');

function retire(node: SimulatedNode): void {
  node.kill();
  node.isRetired = true;
}
