/**
 * Runs a cluster in virtual time. One seed decides all random choices: equal options give equal runs, byte for byte, on every
 * machine. Works with any protocol.
 */
import {
  type Address,
  copyPlainData,
  type Millis,
  type Protocol,
  type Shape,
  type Trace,
  type TraceEvent,
} from '@weekend/protocol';
import { type ClockSetting, micros, millis } from './clock.ts';
import { Cluster, type CompletedTurn, type Failure } from './cluster.ts';
import { FaultInjector } from './fault-injector.ts';
import type { Fault, TimedFault } from './faults.ts';
import { MessageNetwork, toTracedMessage } from './message-network.ts';
import { type Network, reliableNetwork } from './network-settings.ts';
import { machine, Node, Timer } from './node.ts';
import { Packet } from './packet.ts';
import { forkParts, type Parts } from './parts.ts';
import { type ScheduledEvent, Timeline } from './timeline.ts';

export interface Options<S extends Shape> {
  /** The seed, a whole number. */
  seed: number;
  /** The protocol of each node. The nodes can run different implementations of it. */
  nodes: Readonly<Record<Address, Protocol<S>>>;
  /** The network. Default: `reliableNetwork`. With `by hand`, a message waits until a script delivers it. */
  network?: Network | 'by hand';
  /** How timers fire. With `by hand`, a timer runs until a script fires it. Default: the same as the network. */
  timers?: 'by clock' | 'by hand';
  clocks?: Readonly<Record<Address, ClockSetting>>;
  /** The content of the disks at the first start. */
  saved?: Readonly<Record<Address, Partial<S['Durable']>>>;
  /**
   * The faults of the run, each with its time. Faults at time 0 apply before the nodes start, so they can change
   * clocks, links and the network, but cannot crash a node.
   */
  plan?: readonly Fault[];
  /**
   * Called after each handler call and its effects. If it returns a text, the run ends with this text as the broken
   * invariant.
   */
  afterTurn?: (node: Address, sim: Simulation<S>, taken: CompletedTurn<S>) => string | undefined;
  /** Called for each message that waits for a script to deliver it. */
  onSend?: (packet: Packet<S>) => void;
  /** Records `trace`. This makes a run several times slower, so use it only to repeat a failing seed. */
  record?: boolean;
}

/** Ends the run at a time, after a number of steps, or when a condition is true, whichever comes first. */
export interface Limits {
  until?: Millis;
  steps?: number;
  when?: () => boolean;
}

/** Why a run stopped. `quiet`: no event is left. */
export type Stopped = keyof Limits | 'quiet' | 'failed' | 'broken';

/** A running timer. All times are by its node's own clock. */
export interface Armed<S extends Shape> {
  timer: S['Timer'];
  setAt: Millis;
  min: Millis;
  max: Millis;
  /** When the timer fires: `setAt` plus a time between `min` and `max`. */
  due: Millis;
}

/** Starts all nodes in order at time 0. */
export const simulate = <S extends Shape>(options: Options<S>): Simulation<S> => Simulation.boot(options);

export class Simulation<S extends Shape> {
  readonly nodes: readonly Address[];
  /** The text of the broken invariant. */
  broken: string | undefined = undefined;
  readonly #parts: Parts<S>;
  readonly #afterTurn: Options<S>['afterTurn'];
  readonly #timeline: Timeline<S>;
  readonly #network: MessageNetwork<S>;
  readonly #cluster: Cluster<S>;
  readonly #faultInjector: FaultInjector<S>;
  #reportedFailures = 0;

  /** `before`: the cluster to copy. Without it, the simulation creates a new cluster. */
  private constructor(parts: Parts<S>, afterTurn: Options<S>['afterTurn'], before?: Cluster<S>) {
    const checkTurn = (node: Node<S>, taken: CompletedTurn<S>) => {
      this.broken ??= afterTurn?.(node.address, this, taken);
    };
    const judged = { ...parts, afterTurn: afterTurn && checkTurn };
    this.nodes = [...parts.nodes.keys()];
    this.#parts = parts;
    this.#afterTurn = afterTurn;
    this.#timeline = parts.timeline;
    this.#network = parts.post;
    this.#cluster = before?.fork(judged) ?? new Cluster(judged);
    this.#faultInjector = new FaultInjector(parts.timeline, parts.post, this.#cluster);
  }

  static boot<S extends Shape>(options: Options<S>): Simulation<S> {
    const {
      seed,
      network = reliableNetwork,
      timers = network === 'by hand' ? 'by hand' : 'by clock',
      plan = [],
    } = options;
    const addresses = Object.keys(options.nodes);
    const nodes = new Map(
      Object.entries(options.nodes).map(([address, protocol]) => {
        const given = { saved: options.saved?.[address], clock: options.clocks?.[address] };
        return [address, new Node(address, addresses, protocol, machine(seed, address, given))];
      }),
    );
    const timeline = new Timeline<S>(timers === 'by hand', options.record ? [] : undefined);
    const post = new MessageNetwork(timeline, nodes, network);
    post.onSend = options.onSend;
    const sim = new Simulation<S>({ nodes, timeline, post }, options.afterTurn);
    for (const fault of plan)
      if (fault.at > 0) timeline.queue.add(micros(fault.at), fault);
      else sim.suffer(fault);
    for (const node of nodes.values()) if (node.state === undefined) sim.#cluster.boot(node);
    return sim;
  }

  /** Returns an independent copy of the run at this moment. `trace` is where the copy records its events. */
  fork(trace?: TraceEvent<S>[]): Simulation<S> {
    const fork = new Simulation<S>(forkParts(this.#parts, trace), this.#afterTurn, this.#cluster);
    fork.broken = this.broken;
    fork.#reportedFailures = this.#reportedFailures;
    return fork;
  }

  // Running the simulation

  /** Runs the next event: a delivery, a timer, or a planned fault. Returns false if no event is left. */
  step(): boolean {
    if (this.broken !== undefined) return false;
    const next = this.#timeline.take();
    if (next === undefined) return false;
    this.#execute(next);
    return true;
  }

  /** Runs events until an invariant is broken or a handler throws. After an error of a handler, the run can be continued. */
  run({ until = Number.POSITIVE_INFINITY, steps = Number.POSITIVE_INFINITY, when }: Limits = {}): Stopped {
    for (let taken = 0; ; taken++) {
      if (this.broken !== undefined) return 'broken';
      if (this.#reportedFailures < this.failures.length) {
        this.#reportedFailures = this.failures.length;
        return 'failed';
      }
      if (when?.()) return 'when';
      if (taken >= steps) return 'steps';
      if (this.#timeline.nextAt > micros(until)) {
        this.#timeline.now = Math.max(this.#timeline.now, micros(until));
        return 'until';
      }
      if (!this.step()) return 'quiet';
    }
  }

  // Reading the state of the simulation

  get now(): Millis {
    return millis(this.#timeline.now);
  }

  /** Returns the state of a node, or undefined if it is stopped. Do not change it. */
  state(node: Address): S['State'] | undefined {
    return this.#cluster.node(node).state;
  }

  /** Returns what a node has saved. Do not change it. */
  disk(node: Address): Partial<S['Durable']> {
    return this.#cluster.node(node).disk;
  }

  isUp(node: Address): boolean {
    return this.state(node) !== undefined;
  }

  isPaused(node: Address): boolean {
    return this.#cluster.node(node).paused;
  }

  /** Returns whether the link from `from` to `to` is cut. The opposite direction can still work. */
  isCut(from: Address, to: Address): boolean {
    return this.#network.links.isCut(from, to);
  }

  /** The time of the next event. Infinity if there is none. */
  get nextAt(): Millis {
    return millis(this.#timeline.nextAt);
  }

  /** The next delivery or timer. Undefined if the next event is a planned fault. */
  get next(): Packet<S> | { node: Address; timer: S['Timer'] } | undefined {
    const { next } = this.#timeline;
    if (next instanceof Timer) return { node: next.node.address, timer: next.name };
    return next instanceof Packet ? next : undefined;
  }

  /** Returns what a node's own clock shows. */
  clock(node: Address): Millis {
    return millis(this.#cluster.node(node).clock.at(this.#timeline.now));
  }

  /** Returns the running timers of a node. */
  timers(node: Address): readonly Armed<S>[] {
    const armed = [...this.#cluster.node(node).timers.values()].filter((timer) => timer.armed);
    return armed.map(({ name, setAt, min, max, dueByClock }) => ({
      timer: name,
      setAt: millis(setAt),
      min,
      max,
      due: millis(dueByClock),
    }));
  }

  /** Messages on their way, oldest first. */
  get packets(): readonly Packet<S>[] {
    return this.#network.packetsInFlight;
  }

  /** The number of handler calls. */
  get turns(): number {
    return this.#cluster.turns;
  }

  get messagesSent(): number {
    return this.#cluster.messagesSent;
  }

  get failures(): readonly Failure[] {
    return this.#cluster.failures;
  }

  get failure(): Failure | undefined {
    return this.failures[0];
  }

  /** The recorded events. Empty without the option `record`. */
  get trace(): Trace<S> {
    return this.#timeline.trace;
  }

  // Controlling the simulation from a script

  /** Delivers a message now. It is lost if its receiver is stopped or the link is cut. */
  deliver(packet: Packet<S>): void {
    this.#takePacket(packet, 'deliver');
    this.#cluster.arrive(packet);
  }

  drop(packet: Packet<S>): void {
    this.#takePacket(packet, 'drop');
    this.#network.lose(packet, 'lost');
  }

  /** Sends a copy of a message, which may already have been delivered. */
  duplicate(packet: Packet<S>): Packet<S> {
    const twin = this.#network.twin(packet);
    this.#network.send(twin);
    return twin;
  }

  /** Delays a message. It arrives `delay` milliseconds from now. */
  hold(packet: Packet<S>, delay: Millis): Packet<S> {
    this.#takePacket(packet, 'hold');
    return this.#network.hold(packet, micros(delay));
  }

  /** Sends a message that no node created. `from` can be any address; replies to addresses outside the cluster are dropped. */
  inject(from: Address, to: Address, message: S['Message']): Packet<S> {
    this.#cluster.node(to);
    if (!this.nodes.includes(from)) this.#network.externalSenders.add(from);
    const packet = this.#network.createPacket(from, to, copyPlainData(message));
    this.#timeline.record?.({ kind: 'inject', ...toTracedMessage(packet) });
    this.#network.send(packet);
    return packet;
  }

  /** Fires a timer now. Returns false if it is not running. */
  fire(node: Address, timer: S['Timer']): boolean {
    const found = this.#cluster.node(node).timers.get(timer);
    if (!found?.armed || found.node.paused) return false;
    this.#cluster.fireTimer(found);
    return true;
  }

  /** Applies a fault now. */
  suffer(fault: TimedFault): void {
    this.#faultInjector.suffer(fault);
  }

  crash(node: Address): void {
    this.suffer({ kind: 'crash', node });
  }

  restart(node: Address): void {
    this.suffer({ kind: 'restart', node });
  }

  pause(node: Address): void {
    this.suffer({ kind: 'pause', node });
  }

  resume(node: Address): void {
    this.suffer({ kind: 'resume', node });
  }

  /** Cuts only the direction from `from` to `to`. */
  cut(from: Address, to: Address): void {
    this.suffer({ kind: 'cut', from, to });
  }

  join(from: Address, to: Address): void {
    this.suffer({ kind: 'join', from, to });
  }

  partition(groups: readonly (readonly Address[])[]): void {
    this.suffer({ kind: 'partition', groups });
  }

  heal(): void {
    this.suffer({ kind: 'heal' });
  }

  #execute(event: ScheduledEvent<S>): void {
    if (event instanceof Packet) this.#cluster.arrive(event);
    else if (event instanceof Timer) this.#cluster.fireTimer(event);
    else this.#faultInjector.suffer(event);
  }

  #takePacket(packet: Packet<S>, attempt: string): void {
    if (packet.done)
      throw new Error(`Cannot ${attempt} message ${packet.id}: it is no longer on its way; duplicate it first`);
    this.#network.remove(packet);
  }
}
