/** The nodes of a simulated cluster, and their network. */
import type { Address } from '@weekend/protocol';
import { LogObserver } from '../log-observer.ts';
import type { RunContext } from '../run-context.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { SimulatedNode } from './simulated-node.ts';

export class SimulatedCluster {
  readonly run: RunContext;
  readonly network: SimulatedNetwork;
  readonly observer: LogObserver;
  nodes: readonly SimulatedNode[];
  readonly #founders: readonly Address[];
  #generation = 0;

  constructor(run: RunContext) {
    this.run = run;
    this.network = new SimulatedNetwork(run);
    this.observer = new LogObserver(run);
    this.#founders = Array.from({ length: run.plan.nodes }, (_, i) => `n${i + 1}`);
    this.nodes = this.#founders.map((id) => this.#start(id, this.#founders, this.#founders));
  }

  /** The running leader with the highest term. */
  get leader(): SimulatedNode | undefined {
    return this.nodes
      .filter(({ state }) => state.role === 'leader')
      .sort((a, b) => Number(b.state.term) - Number(a.state.term))[0];
  }

  /** Starts a node with an empty disk that is not a voter yet. It replaces an earlier node with this name. */
  startEmpty(id: Address): void {
    this.#generation++;
    const others = this.nodes.filter((node) => node.id !== id);
    this.network.sides.delete(id);
    this.nodes = [
      ...others,
      this.#start(
        id,
        others.map((node) => node.id),
        this.#founders.filter((founder) => founder !== id),
      ),
    ];
  }

  isBroken({ id, process, disk }: SimulatedNode): boolean {
    return !process || process.held !== undefined || disk.isStalled || this.network.sides.has(id);
  }

  heal(nodes: readonly SimulatedNode[]): void {
    this.network.losesMessages = false;
    this.network.reordersMessages = false;
    for (const node of nodes) {
      this.network.sides.delete(node.id);
      node.disk.isStalled = false;
      node.disk.maxSyncTime = 1;
      node.resume();
      node.start();
    }
    this.run.record(
      'healed',
      nodes.map(({ id }) => id),
    );
  }

  #start(id: Address, peers: readonly Address[], voters: readonly Address[]): SimulatedNode {
    const { network, observer } = this;
    const node = new SimulatedNode(this.run, { id, peers, voters, generation: this.#generation, network, observer });
    node.start();
    return node;
  }
}
