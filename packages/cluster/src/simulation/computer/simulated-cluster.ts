/** The nodes of a simulated cluster, and their network. */
import type { Address, Millis } from '@weekend/protocol';
import { HandlerObserver } from '../model/handler-observer.ts';
import { LogObserver } from '../model/log-observer.ts';
import type { ProblemKind, RunContext } from '../run-context.ts';
import { SimulatedNetwork } from './simulated-network.ts';
import { type MemberFlags, SimulatedNode } from './simulated-node.ts';

/** The time in which a cluster must make each step of progress. */
const progressTimeout: Millis = 30_000;

export class SimulatedCluster {
  readonly run: RunContext;
  readonly network: SimulatedNetwork;
  readonly observer: LogObserver;
  readonly handlers: HandlerObserver;
  /** The members, and the nodes that are about to become members. */
  nodes: readonly SimulatedNode[];
  /** The nodes that were removed from the cluster and keep running. */
  readonly removed: SimulatedNode[] = [];
  /** The latest node of each name that was ever used. */
  readonly machines = new Map<Address, SimulatedNode>();
  /** The ids of all clusters that were founded. The checks concern only the first. */
  readonly #clusters: string[] = [];

  constructor(run: RunContext) {
    this.run = run;
    this.observer = new LogObserver(run);
    this.handlers = new HandlerObserver(run);
    this.network = new SimulatedNetwork(run, this);
    const nodes = namesUpTo(run.plan.nodes);
    this.nodes = nodes.map((id) => this.create(id, { nodes }));
  }

  /** The running leader with the highest term. */
  get leader(): SimulatedNode | undefined {
    return this.nodes
      .filter(({ state }) => state.role === 'leader')
      .sort((a, b) => Number(b.state.term) - Number(a.state.term))[0];
  }

  hostOf(id: Address): string {
    return this.machines.get(id)?.host ?? id;
  }

  /** Starts a node with an empty disk, as `cluster add` does. It replaces an earlier node with this name. */
  startEmpty(id: Address): void {
    const others = this.nodes.filter((node) => node.id !== id);
    this.network.cuts.delete(id);
    const node = this.create(id, { nodes: others.map((other) => other.id), isStrictStart: true });
    this.nodes = [...others, node];
    node.start();
  }

  /** Returns a node with an empty disk that is not running. */
  create(id: Address, flags: MemberFlags): SimulatedNode {
    const node = new SimulatedNode(this.run, this, id, flags);
    this.machines.set(id, node);
    return node;
  }

  /** Also fails the run if this node has founded a second cluster although too few of the nodes in its flags were empty. */
  isFirstCluster({ id, ids, flags }: SimulatedNode): boolean {
    if (ids && !this.#clusters.includes(ids.cluster)) {
      const shares = [flags.nodes, flags.voters ?? flags.nodes].map(
        (names) => names.filter((name) => this.machines.get(name)?.wasBlank).length / names.length,
      );
      const isAllowed = shares.every((share) => (flags.isStrictStart ? share === 1 : share > 0.5));
      if (this.#clusters.push(ids.cluster) > 1) this.run.record('second-cluster', [id]);
      if (this.#clusters.length > 1 && !isAllowed) this.run.fail('second-cluster', id);
    }
    return ids !== undefined && ids.cluster === this.#clusters[0];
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
}

export const namesUpTo = (count: number): Address[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);
