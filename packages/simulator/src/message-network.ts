/** The network: the messages on their way, and their delivery. */
import { type Address, copyPlainData, type Shape, type TracedMessage } from '@weekend/protocol';
import { type Micros, millis } from './clock.ts';
import { Links } from './links.ts';
import { checkNetwork, type DeliveryTimes, type Network, randomDelivery } from './network-settings.ts';
import type { Node } from './node.ts';
import { Packet } from './packet.ts';
import type { Timeline } from './timeline.ts';

export class MessageNetwork<S extends Shape> {
  readonly links: Links;
  /** Addresses outside the cluster that have sent messages. Messages to them are dropped. */
  readonly externalSenders = new Set<Address>();
  /** Called for each message that waits for a script to deliver it. */
  onSend: ((packet: Packet<S>) => void) | undefined;
  readonly #timeline: Timeline<S>;
  readonly #nodes: ReadonlyMap<Address, Node<S>>;
  /** Messages that wait for a script to deliver them. */
  readonly #byHand = new Set<Packet<S>>();
  #network: Network | 'by hand' = 'by hand';
  #packetCount = 0;

  constructor(
    timeline: Timeline<S>,
    nodes: ReadonlyMap<Address, Node<S>>,
    network: Network | 'by hand',
    links = new Links([...nodes.keys()]),
  ) {
    this.#timeline = timeline;
    this.#nodes = nodes;
    this.links = links;
    this.become(network);
  }

  fork(
    timeline: Timeline<S>,
    nodes: ReadonlyMap<Address, Node<S>>,
    twin: (packet: Packet<S>) => Packet<S>,
  ): MessageNetwork<S> {
    const fork = new MessageNetwork(timeline, nodes, this.#network, this.links.fork());
    for (const sender of this.externalSenders) fork.externalSenders.add(sender);
    for (const packet of this.#byHand) fork.#byHand.add(twin(packet));
    fork.#packetCount = this.#packetCount;
    return fork;
  }

  /** Changes the network for new messages. Messages that are already on their way are not affected. */
  become(network: Network | 'by hand'): void {
    if (network !== 'by hand') checkNetwork(network);
    this.#network = network;
  }

  /** The messages on their way, oldest first. */
  get packetsInFlight(): readonly Packet<S>[] {
    const packets = [...this.#byHand];
    for (const item of this.#timeline.queue.items) if (item instanceof Packet && !item.done) packets.push(item);
    // Scenarios ask once per millisecond, and most of the time there is nothing to sort.
    const isSorted = packets.every(({ id }, i) => i === 0 || id > (packets[i - 1] as Packet<S>).id);
    return isSorted ? packets : packets.sort((a, b) => a.id - b.id);
  }

  createPacket(from: Address, to: Address, message: S['Message']): Packet<S> {
    return new Packet<S>(++this.#packetCount, from, to, message, millis(this.#timeline.now));
  }

  /** Returns a copy of a message for the same receiver. */
  twin(packet: Packet<S>): Packet<S> {
    const twin = this.createPacket(packet.from, packet.to, copyPlainData(packet.message));
    this.#timeline.record?.({ kind: 'duplicate', copyOf: packet.id, ...toTracedMessage(twin) });
    return twin;
  }

  send(packet: Packet<S>): void {
    // Draws the random delay even if the link is cut, so that a cut does not change the delays of other messages.
    const delivery = this.#network === 'by hand' ? undefined : randomDelivery(this.#network, this.#randomFor(packet));
    if (this.links.isCut(packet.from, packet.to)) this.lose(packet, 'cut');
    else if (delivery) this.#schedule(delivery, packet);
    else {
      this.#byHand.add(packet);
      this.onSend?.(packet);
    }
  }

  #schedule({ first, second }: DeliveryTimes, packet: Packet<S>): void {
    if (second !== undefined) this.#scheduleDelivery(this.twin(packet), second);
    if (first !== undefined) this.#scheduleDelivery(packet, first);
    else this.lose(packet, 'lost');
  }

  #scheduleDelivery(packet: Packet<S>, delay: Micros): void {
    const due = this.#timeline.now + delay;
    packet.due = millis(due);
    this.#timeline.queue.add(due, packet);
  }

  /** Replaces the message with a copy that arrives after `delay`. */
  hold(packet: Packet<S>, delay: Micros): Packet<S> {
    this.remove(packet);
    const heldPacket = packet.fork();
    heldPacket.done = false;
    this.#scheduleDelivery(heldPacket, delay);
    return heldPacket;
  }

  lose(packet: Packet<S>, why: 'lost' | 'cut' | 'down'): void {
    this.remove(packet);
    this.#timeline.record?.({ kind: 'drop', why, ...toTracedMessage(packet) });
  }

  /** Removes the message from the network. */
  remove(packet: Packet<S>): void {
    packet.done = true;
    this.#byHand.delete(packet);
  }

  /** Messages from outside the cluster use the random numbers of the receiver. */
  #randomFor({ from, to }: Packet<S>) {
    const node = this.#nodes.get(from) ?? this.#nodes.get(to);
    if (!node) throw new RangeError(`Cannot carry a message from ${from} to ${to}: neither is in the cluster`);
    return node.networkRandom;
  }
}

/** Returns the message in the form that a trace contains. */
export function toTracedMessage<S extends Shape>({ id, from, to, message }: Packet<S>): TracedMessage<S> {
  return { id, from, to, message: copyPlainData(message) };
}
