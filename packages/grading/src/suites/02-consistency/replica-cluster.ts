/**
 * Simulated replicas and their clients. The test decides which message arrives next. Requests of clients arrive at once, and their
 * results are recorded as a history.
 */
import type { Completion, History, KvInput, KvOutput } from '@weekend/checkers';
import type { Key, Refused, SessionReply, Value, VectorClock } from '@weekend/consistency';
import { type Address, checkHandlers, type Millis, type Protocol, type Shape, type Trace } from '@weekend/protocol';
import type { Fault, Packet, Simulation } from '@weekend/simulator';
import type { MessageFormatter } from '@weekend/trace-view/text';
import { CheckFailed } from '../../check.ts';
import { formatEvents } from '../../failures/format-events.ts';
import { longSleep } from '../../long-sleep.ts';
import type { SimulateOptions } from '../../run.ts';
import type { Story } from '../../suite.ts';
import { check } from './check.ts';
import type { Reason } from './texts/reasons.en.ts';

/**
 * Defines one kind of replica: its code, the format of its messages in a trace, and how to create a client's request.
 */
export interface ReplicaKind<S extends Shape> {
  node: Protocol<S>;
  formatter: MessageFormatter<S>;
  request(id: number, ask: ClientRequest, after: VectorClock): S['Message'];
}

export interface Setting {
  seed: number;
  nodes: readonly Address[];
  /** How far each replica's clock is ahead of the correct time. */
  ahead?: Readonly<Record<Address, Millis>>;
}

/** A request without a value is a read. The value `null` deletes the key. */
export interface ClientRequest {
  key: Key;
  value?: Value;
}

/** A client waits for each reply before it sends the next request. */
export interface Client {
  name: Address;
  /** The writes that the client has seen. */
  after: VectorClock;
}

export interface PendingRequest extends ClientRequest {
  client: Client;
  id: number;
  node: Address;
  call: number;
  answer?: { kind: 'answered'; at: number; value: Value } | { kind: 'refused' };
}

export type MessageFilter<S extends Shape> = (packet: Packet<S>) => boolean;

/** `checkHandlers` runs every handler twice, so only one in five random runs uses it. Scenarios always do. */
const inspectEvery = 5;

/** The maximum number of steps. Replicas that need more send messages in an endless loop. */
const mostSteps = 2_000;

export class Cluster<S extends Shape> {
  readonly sim: Simulation<S>;
  readonly pendingRequest: PendingRequest[] = [];
  readonly #kind: ReplicaKind<S>;
  readonly #open = new Map<Address, PendingRequest>();
  #moment = 0;

  constructor(kind: ReplicaKind<S>, { seed, nodes, ahead = {} }: Setting, simulate: SimulateOptions<S>) {
    this.#kind = kind;
    const node = seed % inspectEvery === 1 ? checkHandlers(kind.node) : kind.node;
    const plan = Object.entries(ahead).map(
      ([name, time]): Fault => ({ at: 0, kind: 'skew', node: name, rate: 1, ahead: time }),
    );
    this.sim = simulate({
      seed,
      nodes: Object.fromEntries(nodes.map((name) => [name, node])),
      network: 'by hand',
      timers: 'by clock',
      plan,
      afterTurn: (from, _sim, { sends }) => {
        for (const { to, message } of sends) if (!nodes.includes(to)) this.#hear(from, to, message);
        return undefined;
      },
    });
    this.#goOn();
  }

  // —— events ——

  /** Sends a client's request. It arrives at once. */
  ask(node: Address, ask: ClientRequest, client: Client = newClient(this.pendingRequest.length)): PendingRequest {
    // Each client counts its own requests, so different clients use the same ids.
    const id = 1 + this.pendingRequest.filter((before) => before.client.name === client.name).length;
    const pendingRequest: PendingRequest = { ...ask, client, id, node, call: ++this.#moment };
    this.pendingRequest.push(pendingRequest);
    this.#open.set(client.name, pendingRequest);
    this.#say(client.name, node, this.#kind.request(pendingRequest.id, ask, client.after));
    return pendingRequest;
  }

  put(node: Address, key: Key, value: Value, client?: Client): PendingRequest {
    return this.ask(node, { key, value }, client);
  }

  get(node: Address, key: Key, client?: Client): PendingRequest {
    return this.ask(node, { key }, client);
  }

  /** Sends a message of the operator. */
  says(to: Address, message: S['Message']): void {
    this.#say('operator', to, message);
  }

  /** The messages between replicas that have not arrived, the oldest first. */
  get onTheirWay(): readonly Packet<S>[] {
    return this.sim.packets.filter(({ to }) => this.sim.nodes.includes(to));
  }

  /** Returns the messages that the replicas send during `act`. */
  sentIn(act: () => void): readonly Packet<S>[] {
    const before = this.onTheirWay;
    act();
    return this.onTheirWay.filter((packet) => !before.includes(packet));
  }

  deliver(packet: Packet<S>): void {
    this.sim.deliver(packet);
    this.#goOn();
  }

  /** Delivers the selected messages, the oldest first, and those that are sent as a result. */
  flows(which: MessageFilter<S> = () => true): void {
    for (let steps = 0; ; steps++) {
      const next = this.onTheirWay.find(which);
      if (!next) return;
      check(steps < mostSteps, 'endless-messages', { messages: steps });
      this.deliver(next);
    }
  }

  /** Delivers these messages. Copies of them can arrive later. */
  delivers(packets: readonly Packet<S>[]): void {
    for (const packet of packets) this.deliver(packet);
  }

  /** Repeats these messages, and returns the copies. */
  copies(packets: readonly Packet<S>[]): readonly Packet<S>[] {
    return packets.map((packet) => this.sim.duplicate(packet));
  }

  /** Loses all messages between replicas. */
  loses(): void {
    for (const packet of this.onTheirWay) this.sim.drop(packet);
  }

  passes(time: Millis): void {
    const stopped = this.sim.run({ until: Math.ceil(this.sim.now + time), steps: mostSteps });
    check(stopped !== 'steps', 'too-many-steps', { steps: mostSteps, ms: time });
    this.#goOn();
  }

  /** The client stops waiting. The result of its request stays unknown. */
  givesUp(pendingRequest: PendingRequest): void {
    this.#open.delete(pendingRequest.client.name);
  }

  /** Moves the clocks of all replicas ahead, as if nothing had happened for a month. */
  sleeps(): void {
    for (const node of this.sim.nodes) this.sim.suffer({ kind: 'skew', node, rate: 1, ahead: longSleep });
  }

  // —— results ——

  history(): History<KvInput, KvOutput> {
    return this.pendingRequest.map((pendingRequest) => ({
      process: pendingRequest.client.name,
      input: inputOf(pendingRequest),
      call: pendingRequest.call,
      completion: completionOf(pendingRequest),
    }));
  }

  story(trace: Trace<S>): Story {
    return formatEvents(trace, this.#kind.formatter, {
      lines: 19,
      dependsOn: ['entries', 'values', 'applied', 'view'],
    });
  }

  // —— checks ——

  /** Checks that the request has a reply, and returns its value. */
  answered(pendingRequest: PendingRequest, reason: Reason): Value {
    const { answer } = pendingRequest;
    check(answer !== undefined, 'no-reply', valuesOf(pendingRequest, reason));
    check(answer.kind === 'answered', 'request-refused', valuesOf(pendingRequest, 'serves-clients'));
    return answer.value;
  }

  /** Reads a key, and checks that there is a reply with this value. */
  reads(node: Address, key: Key, value: Value, reason: Reason, client?: Client): PendingRequest {
    const pendingRequest = this.get(node, key, client);
    this.found(pendingRequest, value, reason);
    return pendingRequest;
  }

  found(pendingRequest: PendingRequest, value: Value, reason: Reason): void {
    const found = this.answered(pendingRequest, 'client-saw-no-more');
    const values = { found: JSON.stringify(found), expected: JSON.stringify(value) };
    check(found === value, 'wrong-value', {
      ...valuesOf(pendingRequest, reason === 'all-arrived' ? 'written-last' : reason),
      ...values,
    });
  }

  unanswered(pendingRequest: PendingRequest, reason: Reason): void {
    check(pendingRequest.answer === undefined, 'early-reply', valuesOf(pendingRequest, reason));
  }

  #say(from: Address, to: Address, message: S['Message']): void {
    this.sim.deliver(this.sim.inject(from, to, message));
    this.#goOn();
  }

  #goOn(): void {
    // A handler threw an error. This ends the scenario, and the report shows the handler's error instead of this message.
    if (this.sim.failure) throw new CheckFailed('A handler threw an error');
  }

  #hear(node: Address, name: Address, message: S['Message']): void {
    const pendingRequest = this.#open.get(name);
    if (message.kind !== 'Reply' && message.kind !== 'Refused') return;
    const { id, value, after } = message as unknown as Partial<SessionReply>;
    if (!pendingRequest || id !== pendingRequest.id) return;
    this.#open.delete(name);
    if ((message as unknown as Refused).kind === 'Refused') {
      pendingRequest.answer = { kind: 'refused' };
      return;
    }
    const isValue = typeof value === 'string' || value === null;
    const values = {
      ...valuesOf(pendingRequest, 'client-saw-more'),
      node,
      value: JSON.stringify(value) ?? 'undefined',
    };
    check(pendingRequest.value === undefined || value === null, 'put-returned-value', values);
    check(isValue, 'invalid-value', values);
    pendingRequest.answer = { kind: 'answered', at: ++this.#moment, value };
    for (const [replica, expected] of Object.entries(pendingRequest.client.after)) {
      const found = after?.[replica] ?? null;
      check((found ?? 0) >= expected, 'after-incomplete', { ...values, replica, found, expected });
    }
    pendingRequest.client.after = { ...after };
  }
}

const newClient = (number: number): Client => client(`c${number + 1}`);

export const client = (name: Address): Client => ({ name, after: {} });

export function valuesOf(pendingRequest: PendingRequest, reason: Reason) {
  const { client, node, key } = pendingRequest;
  return { client: client.name, node, key, request: formatRequest(pendingRequest), reason };
}

/** Returns, for example, `get x` or `put x="a"`. */
const formatRequest = ({ key, value }: ClientRequest): string =>
  value === undefined ? `get ${key}` : `put ${key}=${JSON.stringify(value)}`;

function inputOf({ key, value }: ClientRequest): KvInput {
  if (value === undefined) return { kind: 'get', key };
  return value === null ? { kind: 'delete', key } : { kind: 'put', key, value };
}

function completionOf({ answer }: PendingRequest): Completion<KvOutput> {
  if (answer === undefined) return { kind: 'info' };
  return answer.kind === 'refused' ? { kind: 'fail' } : { kind: 'ok', at: answer.at, output: answer.value };
}
