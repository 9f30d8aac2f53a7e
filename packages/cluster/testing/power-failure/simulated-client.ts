/** A client that writes one new key after the other and remembers which writes were acknowledged. */
import type { Address } from '@weekend/protocol';
import type { Answer, ClientOperation, Pair, Request } from '@weekend/raft';
import type { SeededRandom, VirtualTime } from './virtual-time.ts';

export interface SimulatedClientOptions {
  name: string;
  nodes: readonly Address[];
  time: VirtualTime;
  random: SeededRandom;
  send(to: Address, request: Request): void;
}

/** The milliseconds until a client without a reply tries another node. */
const timeout = 100;
const pauseBetweenWrites = 10;

export class SimulatedClient {
  readonly acknowledged: string[] = [];
  readonly #options: SimulatedClientOptions;
  #node: Address;
  #requests = 0;
  #onAnswer: ((answer: Answer | undefined) => void) | undefined;

  constructor(options: SimulatedClientOptions) {
    this.#options = options;
    this.#node = options.random.pick(options.nodes);
  }

  /** Writes until `isStopped` returns true. */
  write(isStopped: () => boolean): void {
    if (isStopped()) return;
    const key = `${this.#options.name}/${this.#requests}`;
    this.#request({ kind: 'put', key, value: key, flags: 0 }, (answer) => {
      if (answer?.kind === 'written') this.acknowledged.push(key);
      this.#options.time.after(pauseBetweenWrites, () => this.write(isStopped));
    });
  }

  /** Calls `onRead` with all pairs, as soon as a leader confirms them. */
  readAll(onRead: (pairs: readonly Pair[]) => void): void {
    this.#request({ kind: 'list', prefix: '', mode: 'consistent' }, (answer) => {
      if (answer?.kind === 'read') onRead(answer.pairs);
      else this.#options.time.after(pauseBetweenWrites, () => this.readAll(onRead));
    });
  }

  receive(request: number, answer: Answer): void {
    if (request === this.#requests) this.#onAnswer?.(answer);
  }

  /** Calls `onAnswer` once, with `undefined` after the timeout. */
  #request(ask: ClientOperation, onAnswer: (answer: Answer | undefined) => void): void {
    const { time, random, nodes, send } = this.#options;
    const cancelTimeout = time.after(timeout, () => this.#onAnswer?.(undefined));
    this.#onAnswer = (answer) => {
      cancelTimeout();
      this.#onAnswer = undefined;
      if (answer === undefined) this.#node = random.pick(nodes);
      if (answer?.kind === 'not-leader') this.#node = answer.leader ?? random.pick(nodes);
      onAnswer(answer);
    };
    this.#requests++;
    send(this.#node, { kind: 'Request', id: { session: null, seq: this.#requests }, ask });
  }
}
