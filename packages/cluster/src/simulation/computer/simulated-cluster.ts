/** The nodes of a simulated cluster, and their network. */
import type { Address, Millis } from '@weekend/protocol';
import { HandlerObserver } from '../model/handler-observer.ts';
import { LogObserver } from '../model/log-observer.ts';
import type { ProblemKind, RunContext } from '../run-context.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { SimulatedNode } from './simulated-node.ts';

/** The time in which a cluster must make each step of progress. */
const progressTimeout: Millis = 30_000;

export class SimulatedCluster {
  readonly run: RunContext;
  readonly network: SimulatedNetwork;
  readonly observer: LogObserver;
  readonly handlers: HandlerObserver;
  nodes: readonly SimulatedNode[];
  /** The nodes that were removed from the cluster and keep running. */
  readonly removed: SimulatedNode[] = [];
  readonly #founders: readonly Address[];
  #generation = 0;

  constructor(run: RunContext) {
    this.run = run;
    this.observer = new LogObserver(run);
    this.handlers = new HandlerObserver(run);
    this.network = new SimulatedNetwork(run, this);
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
    this.network.cuts.delete(id);
    this.handlers.forget(id);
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
    return !process || process.held !== undefined || disk.isStalled || this.network.cuts.has(id);
  }

  heal(nodes: readonly SimulatedNode[]): void {
    this.network.losesMessages = false;
    this.network.reordersMessages = false;
    this.network.repeatsMessages = false;
    for (const node of [...nodes, ...this.removed]) {
      this.network.cuts.delete(node.id);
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

  /** Waits until the condition is true. Fails the run if that takes too long. */
  async expect(problem: ProblemKind, condition: () => unknown, detail?: string): Promise<void> {
    const { time, fail } = this.run;
    if (await time.until(condition, progressTimeout)) return;
    fail(problem, detail);
    // The run ends before this time has passed, so the next phase does not start.
    await time.pass(1);
  }

  /** Waits until these nodes follow the leader, and have applied what it has committed. */
  catchUp(nodes: readonly SimulatedNode[] = this.nodes): Promise<void> {
    return this.expect('node-behind', () => {
      const { leader } = this;
      const commitIndex = Number(leader?.state.commitIndex);
      return (
        leader && nodes.every(({ state }) => state.leader === leader?.id && Number(state.lastApplied) >= commitIndex)
      );
    });
  }

  #start(id: Address, peers: readonly Address[], voters: readonly Address[]): SimulatedNode {
    const { network, observer, handlers } = this;
    const node = new SimulatedNode(this.run, {
      id,
      peers,
      voters,
      generation: this.#generation,
      network,
      observer,
      handlers,
    });
    node.start();
    return node;
  }
}
