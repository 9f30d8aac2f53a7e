/** Plays the clients of one run. */
import type { Address, Shape } from '@weekend/protocol';
import type { Packet, Random, Simulation } from '@weekend/simulator';
import type { Request } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { History } from './history.ts';
import { limits } from './limits.ts';

/** With long puts, a design that limits its messages in bytes needs several messages for a few entries. */
export type Operation = Request['op'] | 'long put';

export class Clients {
  /** All requests so far. */
  readonly sent: Request[] = [];
  /** Whether a request can arrive more than once. */
  repeatsRequests = false;
  /** Whether a client sends further requests. Otherwise, each request has a new client, which keeps reports short. */
  areReused = false;
  /** How many more of the random requests can be long puts. */
  longPutsLeft = 0;
  readonly #sim: Simulation<Shape>;
  readonly #random: Random;
  readonly #history: History;
  /** The latest request of each client. */
  readonly #requests: Request[] = [];
  /** How many attempts each client has made. */
  readonly #attempts: number[] = [];
  readonly #packetIds = new Set<number>();
  #writes = 0;

  constructor(sim: Simulation<Shape>, random: Random, history: History) {
    this.#sim = sim;
    this.#random = random;
    this.#history = history;
  }

  /** Sends a new request. By default, only appends change x, so that one get shows each lost or repeated write. */
  send(
    node: Address,
    op: Operation = this.#chooseOperation(),
    key: string = op === 'put' || (op === 'get' && this.#random.happens(0.3)) ? 'y' : 'x',
    value?: string,
  ): Request {
    // Few gets read z. A snapshot may keep the result of each get, and would outgrow the time for its transfer.
    if (op === 'long put') return this.send(node, 'put', 'z', toValue(this.#writes++ % 26).repeat(limits.maxValue));

    const earlier = this.areReused ? this.#requests.find((each) => this.#history.countAnswers(each) > 0) : undefined;
    const client = earlier?.client ?? this.#requests.length + 1;
    const head = { kind: 'Request' as const, client, seq: (earlier?.seq ?? 0) + 1, key };
    const request: Request = op === 'get' ? { ...head, op } : { ...head, op, value: value ?? toValue(this.#writes++) };
    this.#requests[client - 1] = request;
    this.resend(node, request);
    this.sent.push(request);
    return request;
  }

  #chooseOperation(): Operation {
    if (this.longPutsLeft === 0 || !this.#random.happens(0.4))
      return this.#random.pick(['append', 'append', 'append', 'put', 'get', 'get'] as const);
    this.longPutsLeft--;
    return 'long put';
  }

  /** Sends a request again, also if it has been answered: the answer may be lost, or this copy may be late. */
  resend(node: Address, request: Request): Packet<Shape> {
    this.#attempts[request.client] = (this.#attempts[request.client] ?? 0) + 1;
    const packet = this.#sim.inject(this.addressOf(request), node, request);
    this.#packetIds.add(packet.id);
    return packet;
  }

  /** Returns the address of the client's latest attempt. As in a real cluster, each one has a new address: `c1`, `c1.2`, `c1.3`. */
  addressOf({ client }: Request): Address {
    const count = this.#attempts[client] ?? 0;
    return count > 1 ? `c${client}.${count}` : `c${client}`;
  }

  /** Returns whether a packet of a client may arrive. A copy that the network has made is a repeated request. */
  mayArrive(packet: Packet<Shape>): boolean {
    return this.repeatsRequests || this.#packetIds.has(packet.id);
  }
}

/** Returns `a` to `z`, then `a1` to `z1`, and so on. */
const toValue = (count: number): string => `${String.fromCharCode(97 + (count % 26))}${Math.floor(count / 26) || ''}`;
