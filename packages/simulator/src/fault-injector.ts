/** Applies faults to the cluster. */
import { type Address, copyPlainData, type Shape } from '@weekend/protocol';
import type { Cluster } from './cluster.ts';
import type { Crash, TimedFault } from './faults.ts';
import type { MessageNetwork } from './message-network.ts';
import type { Node } from './node.ts';
import { Packet } from './packet.ts';
import type { Timeline } from './timeline.ts';

export class FaultInjector<S extends Shape> {
  readonly #timeline: Timeline<S>;
  readonly #network: MessageNetwork<S>;
  readonly #cluster: Cluster<S>;

  constructor(timeline: Timeline<S>, post: MessageNetwork<S>, cluster: Cluster<S>) {
    this.#timeline = timeline;
    this.#network = post;
    this.#cluster = cluster;
  }

  suffer(fault: TimedFault): void {
    switch (fault.kind) {
      case 'crash':
        this.#crash(this.#cluster.node(fault.node), fault);
        break;
      case 'restart':
        this.#restart(this.#cluster.node(fault.node));
        break;
      case 'pause':
        this.#pause(this.#cluster.node(fault.node));
        break;
      case 'resume':
        this.#resume(this.#cluster.node(fault.node));
        break;
      case 'cut':
      case 'join':
        this.#network.links[fault.kind](fault.from, fault.to);
        this.#timeline.record?.({ kind: fault.kind, from: fault.from, to: fault.to });
        break;
      case 'partition':
        this.#partition(fault.groups);
        break;
      case 'heal':
        this.#network.links.heal();
        this.#timeline.record?.({ kind: 'heal' });
        break;
      case 'skew':
        this.#skew(this.#cluster.node(fault.node), fault.rate, fault.ahead ?? 0);
        break;
      case 'network':
        this.#network.become(fault.network);
        this.#timeline.record?.({ kind: 'network', network: copyPlainData(fault.network) });
        break;
      default:
        fault satisfies never;
    }
  }

  #partition(named: readonly (readonly Address[])[]): void {
    const groups = this.#network.links.partition(named);
    this.#timeline.record?.({ kind: 'partition', groups });
  }

  #crash(node: Node<S>, { aim }: Crash): void {
    if (aim) node.aims.push({ aim, left: aim.nth });
    else if (node.state !== undefined) this.#cluster.crash(node);
  }

  #restart(node: Node<S>): void {
    if (node.state === undefined) this.#cluster.boot(node);
    else node.aims = [];
  }

  #pause(node: Node<S>): void {
    if (node.state === undefined || node.paused) return;
    node.paused = true;
    this.#timeline.record?.({ kind: 'pause', node: node.address });
  }

  /**
   * Processes the events that arrived during a pause: overdue timers first, as in a real process, then messages in their order.
   */
  #resume(node: Node<S>): void {
    if (!node.paused) return;
    node.paused = false;
    this.#timeline.record?.({ kind: 'resume', node: node.address });
    const { waiting } = node;
    node.waiting = [];
    for (const item of waiting)
      if (item instanceof Packet) {
        item.done = false;
        this.#timeline.queue.add(this.#timeline.now, item);
      } else if (item.armed) this.#timeline.await(item);
  }

  #skew(node: Node<S>, rate: number, ahead: number): void {
    node.clock.skew(this.#timeline.now, rate, ahead);
    this.#timeline.record?.({ kind: 'skew', node: node.address, rate, ahead });
    for (const timer of node.timers.values()) {
      if (!timer.armed) continue;
      timer.due = Math.max(this.#timeline.now, node.clock.realTimeOf(timer.dueByClock));
      this.#timeline.await(timer);
    }
  }
}
