/**
 * Watches the cluster while a page shows it. Checks regularly which nodes are running, and receives their state from their own
 * events.
 */
import type { ClusterController } from '../backend.ts';
import type { ClusterEvent, ClusterView, NodeState } from '../http-types.ts';
import { Relay } from './relay.ts';

/** The interval of the checks in milliseconds. They detect nodes that were started or killed by another program. */
const lookEvery = 500;
const flushEvery = 50;

export class ClusterWatch {
  readonly #hand: ClusterController;
  readonly #report: (event: ClusterEvent) => void;
  readonly #relay = new Relay((id, state) => this.#heard(id, state));
  readonly #states = new Map<string, NodeState>();
  readonly #fresh = new Set<string>();
  #timer: NodeJS.Timeout | undefined;
  #shown = '';
  #clusterId: string | undefined;

  constructor(hand: ClusterController, report: (event: ClusterEvent) => void) {
    this.#hand = hand;
    this.#report = report;
  }

  /** Starts or stops watching. `readers`: the number of pages that show the cluster. */
  watchedBy(readers: number): void {
    if (readers > 0 && !this.#timer) this.#timer = setInterval(() => void this.look(), lookEvery).unref();
    if (readers > 0 || !this.#timer) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#shown = '';
    this.#relay.close();
  }

  /** Returns the cluster with the last reported states of its nodes. Also sends it to the pages if it has changed. */
  async look(): Promise<ClusterView | null> {
    const seen = await this.#hand.readView().catch(() => undefined);
    if (seen?.id !== this.#clusterId) {
      this.#clusterId = seen?.id;
      this.#relay.close();
      this.#states.clear();
    }
    const running = seen?.nodes.filter(({ life }) => life === 'running') ?? [];
    if (this.#timer) this.#relay.follow(running);
    for (const id of this.#states.keys())
      if (!seen?.nodes.some((node) => node.id === id && node.life !== 'stopped')) this.#states.delete(id);
    const shown = JSON.stringify(seen ?? null);
    const cluster = seen ? { ...seen, nodes: seen.nodes.map((node) => this.#withState(node)) } : null;
    if (shown !== this.#shown) this.#report({ kind: 'cluster', cluster });
    this.#shown = shown;
    return cluster;
  }

  #withState(node: ClusterView['nodes'][number]) {
    const state = this.#states.get(node.id);
    return state ? { ...node, state } : node;
  }

  /** Stores a node's state and sends it a moment later, because a busy node reports a thousand changes per second. */
  #heard(id: string, state: NodeState): void {
    this.#states.set(id, state);
    if (this.#fresh.size === 0) setTimeout(() => this.#flush(), flushEvery).unref();
    this.#fresh.add(id);
  }

  #flush(): void {
    for (const id of this.#fresh) {
      const state = this.#states.get(id);
      if (state) this.#report({ kind: 'node', id, state });
    }
    this.#fresh.clear();
  }
}
