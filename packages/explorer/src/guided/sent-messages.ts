/** Lists the messages that the nodes have sent to each other in one run. */
import type { Address, Shape } from '@weekend/protocol';
import type { Packet } from '@weekend/simulator';
import { cached } from '../store.ts';
import type { Model } from './model.ts';

export class SentMessages {
  /** The oldest first. A message stays here after it has arrived, because the network can repeat it. */
  readonly all: Packet<Shape>[] = [];
  readonly #model: Model;
  /** Only a `fifo` network has queues. */
  readonly #queues = new Map<string, Packet<Shape>[]>();
  /** For each node, the position in `all` from which a crash can have kept its messages from leaving. */
  readonly #unsentFrom = new Map<Address, number>();

  constructor(model: Model) {
    this.#model = model;
  }

  add(packet: Packet<Shape>): void {
    if (packet.to in this.#model.nodes) {
      this.all.push(packet);
      if (this.#model.network === 'fifo') this.waitingOn(packet.from, packet.to).push(packet);
    } else {
      // The invariants count this reply to a client as sent, so the node's earlier messages have left too.
      this.#unsentFrom.set(packet.from, this.all.length);
    }
  }

  removeLast(): void {
    this.all.pop();
  }

  beginCall(node: Address): void {
    this.#unsentFrom.set(node, this.all.length);
  }

  /** Returns the messages that arrive when a step delivers `packet`. With `fifo`, the older ones of its link come first. */
  dueWith(packet: Packet<Shape>): Packet<Shape>[] {
    if (this.#model.network !== 'fifo') return [packet];
    return this.waitingOn(packet.from, packet.to).filter(({ id, done }) => id <= packet.id && !done);
  }

  /** Returns the queue of a link, from its oldest message that is still on its way. */
  waitingOn(from: Address, to: Address): Packet<Shape>[] {
    const queue = cached(this.#queues, `${from} ${to}`, () => []);
    while (queue[0]?.done) queue.shift();
    return queue;
  }

  /** Returns up to `count` messages from the end of the node's last handler call. None of them has arrived. */
  lastOf(node: Address, count: number): Packet<Shape>[] {
    const sends = this.all.slice(this.#unsentFrom.get(node)).filter(({ from }) => from === node);
    return sends.slice(Math.max(sends.length - count, sends.findLastIndex(({ done }) => done) + 1));
  }
}
