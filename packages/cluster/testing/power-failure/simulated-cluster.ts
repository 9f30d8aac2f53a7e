/** Three nodes and their clients, connected by a network that delays and reorders messages. */
import { clientAddress, type EncodedSend } from '@weekend/process';
import type { Address, Protocol } from '@weekend/protocol';
import type { Raft } from '@weekend/raft';
import { ids, type Setup } from './setups.ts';
import { SimulatedClient } from './simulated-client.ts';
import { SimulatedNode } from './simulated-node.ts';
import type { SeededRandom, VirtualTime } from './virtual-time.ts';
import { VolatileDisk } from './volatile-disk.ts';

export type SendNow = (to: Address, message: Raft['Message']) => void;

/** Changes the protocol of a node. `sendNow` sends without waiting for the disk. */
export type ChangeProtocol = (protocol: Protocol<Raft>, sendNow: SendNow) => Protocol<Raft>;

interface Machine {
  node: SimulatedNode;
  disk: VolatileDisk;
}

const clientNames = Array.from({ length: 8 }, (_, i) => `c${i + 1}`);

export class SimulatedCluster {
  readonly clients: ReadonlyMap<string, SimulatedClient>;
  readonly problems = new Set<string>();
  readonly #machines: ReadonlyMap<Address, Machine>;
  readonly #time: VirtualTime;
  readonly #random: SeededRandom;
  /** The entries that any node has applied, by their index. */
  readonly #applied: string[] = [];

  constructor(setup: Setup, time: VirtualTime, random: SeededRandom, change: ChangeProtocol) {
    this.#time = time;
    this.#random = random;
    this.#machines = new Map(ids.map((id) => [id, this.#createMachine(id, setup, change)]));
    this.clients = new Map(clientNames.map((name) => [name, this.#createClient(name)]));
    for (const { node } of this.#machines.values()) node.start();
  }

  /** Sets how long a sync takes on each node, in milliseconds. */
  setSyncTime(syncTimeOf: (id: Address) => number): void {
    for (const [id, { disk }] of this.#machines) disk.syncTime = syncTimeOf(id);
  }

  async restart(failing: readonly Address[]): Promise<void> {
    for (const id of failing) this.#machines.get(id)?.node.failPower();
    await this.#time.pass(10);
    for (const id of failing) this.#machines.get(id)?.node.start();
  }

  #createMachine(id: Address, { protocolOf, saved }: Setup, change: ChangeProtocol): Machine {
    const [time, random] = [this.#time, this.#random];
    const disk = new VolatileDisk(time, random, saved);
    const send = (message: EncodedSend) => this.#send(id, message);
    const node = new SimulatedNode({
      id,
      peers: ids.filter((other) => other !== id),
      protocol: change(protocolOf(id), (to, message) => send({ to, text: JSON.stringify(message) })),
      disk,
      time,
      random,
      send,
      onApplied: (index, entry) => this.#compareApplied(id, index, entry),
      onCrash: (message) => void this.problems.add(message),
    });
    return { node, disk };
  }

  #createClient(name: string): SimulatedClient {
    const [time, random] = [this.#time, this.#random];
    return new SimulatedClient({
      name,
      nodes: ids,
      time,
      random,
      send: (to, request) =>
        this.#deliver(() => this.#machines.get(to)?.node.receive(clientAddress(to, name), request)),
    });
  }

  #send(from: Address, { to, text }: EncodedSend): void {
    const message = JSON.parse(text) as Raft['Message'];
    this.#deliver(() => {
      if (message.kind !== 'Reply') this.#machines.get(to)?.node.receive(from, message);
      else this.clients.get(to.slice(to.lastIndexOf('/') + 1))?.receive(message.id.seq, message.answer);
    });
  }

  #deliver(receive: () => void): void {
    this.#time.after(this.#random.between(1, 2), receive);
  }

  #compareApplied(id: Address, index: number, entry: string): void {
    const known = (this.#applied[index] ??= entry);
    if (known !== entry) this.problems.add(`entry ${index} is ${known}, but ${id} applied ${entry}`);
  }
}
