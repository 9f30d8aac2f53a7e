/** Steers one run, and causes its faults. It knows no message or timer of the student. */
import type { Address, Millis, Shape } from '@weekend/protocol';
import { type CompletedTurn, type Packet, Random, reliableNetwork, type Simulation } from '@weekend/simulator';
import type { View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { SimulateOptions } from '../../run.ts';
import { failure } from './check.ts';
import { Clients, type Operation } from './clients.ts';
import { isClient, Judge } from './judge.ts';
import { limits } from './limits.ts';
import type { AnyRaft } from './read-view.ts';

/** Ends a plot early. The faults then end, and the nodes must serve clients. */
export class PlotEnded extends Error {}

export class Driver {
  readonly judge = new Judge();
  readonly sim: Simulation<Shape>;
  readonly random: Random;
  readonly clients: Clients;
  readonly majority: number;
  /** The messages between nodes that have reached the end of their link. */
  readonly arrived: Packet<Shape>[] = [];
  maxCallsPerSecond: number = limits.callsPerSecond;
  /** Chooses messages between nodes that do not reach their receiver. Unlike those of a cut link, `arrived` has them for `repeat`. */
  isLost: ((packet: Packet<Shape>) => boolean) | undefined;
  /** Runs after each event of `run` that calls a handler. */
  afterTurn: ((node: Address, turn: CompletedTurn<Shape>) => void) | undefined;
  /** Runs after each handler call, and may only watch. `before`: the previous View of the node. */
  observeCall: ((node: Address, turn: CompletedTurn<Shape>, before: View) => void) | undefined;
  /** The plot ends after this number of handler calls. */
  lastTurn: number = Number.POSITIVE_INFINITY;
  #last: { node: Address; turn: CompletedTurn<Shape> } | undefined;
  #second = { start: 0, turns: 0, arrivals: 0 };
  /** Whether the test has caused many calls at once. A correct design can then need many more, so their number fails no file. */
  #hasBurst = false;

  constructor(raft: AnyRaft, seed: number, size: number, simulate: SimulateOptions<Shape>) {
    const nodes = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    this.random = new Random(seed, 'driver');
    this.majority = Math.floor(size / 2) + 1;
    this.sim = simulate({
      seed,
      nodes: Object.fromEntries(nodes.map((node) => [node, this.judge.watch(raft, node)])),
      afterTurn: (node, sim, turn) => {
        this.#last = { node, turn };
        const before = this.view(node);
        const broken = this.judge.afterTurn(node, sim, turn);
        if (!broken) this.observeCall?.(node, turn, before);
        return broken;
      },
    });
    this.clients = new Clients(this.sim, this.random, this.judge.history);
  }

  get running(): Address[] {
    return this.sim.nodes.filter((node) => this.sim.isUp(node));
  }

  view(node: Address): View {
    return this.judge.logs.views.get(node) as View;
  }

  /** Runs for `duration`, or until `isDone`. Returns whether it is done. */
  run(duration: Millis, isDone?: () => boolean): boolean {
    const { sim } = this;
    const until = sim.now + duration;
    for (;;) {
      this.#throwFailure();
      if (isDone?.()) return true;
      if (sim.nextAt > until) break;
      this.#step();
    }
    sim.run({ until });
    return false;
  }

  #step(): void {
    const { sim } = this;
    const { next } = sim;
    const packet = next && 'message' in next ? next : undefined;
    if (packet && !isClient(packet.from)) this.arrived.push(packet);
    const isDropped = packet && (isClient(packet.from) ? !this.clients.mayArrive(packet) : this.isLost?.(packet));
    const before = sim.turns;
    if (isDropped) sim.drop(packet);
    else sim.step();
    this.#throwFailure();
    if (this.#last && sim.turns > before) this.afterTurn?.(this.#last.node, this.#last.turn);
  }

  #throwFailure(): void {
    const { sim, judge } = this;
    if (judge.failure) throw judge.failure;
    // `runSimulation` reports the handler's own error instead.
    if (sim.failure) throw new TypeError('A handler has thrown an error');
    if (sim.turns >= this.lastTurn) throw new PlotEnded('The probe has reached its moment');
    if (sim.now >= this.#second.start + 1_000) this.#beginSecond();
    const calls = sim.turns - this.#second.turns;
    // Long logs make each call slow, so such a run ends earlier.
    if (this.#hasBurst && calls > limits.callsPerSecond / 2) throw new PlotEnded('A burst has caused many calls');
    if (this.#hasBurst || calls <= this.maxCallsPerSecond) return;

    const isTimer = this.arrived.length - this.#second.arrivals < this.maxCallsPerSecond / 2;
    const node = this.leaderOf(sim.nodes) ?? this.#last?.node ?? '';
    throw failure('endless-events', { node, isTimer, max: limits.callsPerSecond });
  }

  #beginSecond(): void {
    this.#second = { start: this.sim.now, turns: this.sim.turns, arrivals: this.arrived.length };
  }

  /** Returns the running leader of the highest term among these nodes. */
  leaderOf(nodes: readonly Address[]): Address | undefined {
    let leader: Address | undefined;
    for (const node of nodes) {
      const { isLeader, term } = this.view(node);
      if (isLeader && this.sim.isUp(node) && (!leader || term > this.view(leader).term)) leader = node;
    }
    return leader;
  }

  awaitLeader(nodes: readonly Address[], duration: Millis): Address | undefined {
    this.run(duration, () => this.leaderOf(nodes) !== undefined);
    return this.leaderOf(nodes);
  }

  /** Runs until a request arrives. A report shows the lines of the last call, so a run ends here if a node ignores requests. */
  awaitRequest(): void {
    this.#last = undefined;
    this.run(
      limits.maxHeartbeat,
      () => this.#last?.turn.call.kind === 'message' && isClient(this.#last.turn.call.from),
    );
  }

  /** Lets a node's election timeout pass now. A design can have a timer for it, count ticks, or compare its clock with a deadline. */
  expireTimeout(node: Address): void {
    const { sim } = this;
    const sent = sim.messagesSent;
    const maxFirings = (sim.timers(node).length * limits.maxTimeout) / limits.minTimer;
    for (let i = 0; i < maxFirings && sim.messagesSent === sent; i++) {
      this.#throwFailure();
      const timers = sim.timers(node).toSorted((a, b) => b.max - a.max);
      const next = timers[i % timers.length];
      if (!next || this.view(node).isLeader) return;
      if (i === 1) sim.suffer({ kind: 'skew', node, rate: 1, ahead: limits.maxTimeout });
      sim.fire(node, next.timer);
      // The limit of calls is for the design's own pace.
      this.#second.turns++;
    }
  }

  /** Lets two election timeouts pass now for a leader. If it is cut off, some designs then step down within their term. */
  expireLeader(node: Address): void {
    const { sim } = this;
    this.#hasBurst = true;
    sim.suffer({ kind: 'skew', node, rate: 1, ahead: limits.maxTimeout });
    for (let ms = 0; ms <= 2 * limits.maxTimeout && this.view(node).isLeader;) {
      this.#throwFailure();
      const timers = sim.timers(node);
      for (const { timer } of timers) if (this.view(node).isLeader && sim.fire(node, timer)) this.#second.turns++;
      ms += Math.max(limits.minTimer, Math.min(...timers.map(({ min }) => min)));
    }
  }

  restart(...nodes: readonly Address[]): void {
    for (const node of nodes) this.sim.crash(node);
    for (const node of nodes) this.sim.restart(node);
  }

  /** Starts these nodes if they are down, and crashes all others. */
  runOnly(nodes: readonly Address[]): void {
    for (const node of this.sim.nodes)
      if (nodes.includes(node)) this.sim.restart(node);
      else this.sim.crash(node);
  }

  /** Ends the faults, wherever the plot is. The messages on their way are lost, which also ends the calls that a burst has caused. */
  endFaults(nodes: readonly Address[]): void {
    this.isLost = this.afterTurn = this.observeCall = undefined;
    this.lastTurn = Number.POSITIVE_INFINITY;
    this.#beginSecond();
    for (const packet of this.sim.packets) this.sim.drop(packet);
    this.sim.suffer({ kind: 'network', network: reliableNetwork });
    this.sim.heal();
    this.runOnly(nodes);
  }

  /** Lets each message take 1 ms, so that few timers fire. A design can then need more calls per second. */
  speedUpNetwork(): void {
    this.#hasBurst = true;
    this.sim.suffer({ kind: 'network', network: { delay: { min: 1, max: 1 } } });
  }

  /** Sends a node many requests at once. */
  sendBurst(node: Address, count: number, op?: Operation): void {
    this.#hasBurst = true;
    for (let i = 0; i < count; i++) this.clients.send(node, op);
    this.run(12);
  }

  /** Asks a node for a snapshot now. The call does not count for the limit. */
  compact(node: Address): void {
    this.#second.turns++;
    const packet = this.sim.inject('c0', node, { kind: 'Compact' });
    if (!packet.done) this.sim.deliver(packet);
    this.#throwFailure();
  }

  /** Delivers copies of old messages now, as if they had been on their way since before any partition. */
  repeat(packets: readonly Packet<Shape>[]): void {
    const { sim } = this;
    this.#hasBurst = true;
    for (const packet of packets) {
      this.#throwFailure();
      const isCut = sim.isCut(packet.from, packet.to);
      if (isCut) sim.join(packet.from, packet.to);
      const copy = sim.duplicate(packet);
      if (!copy.done) sim.deliver(copy);
      if (isCut) sim.cut(packet.from, packet.to);
    }
  }
}
