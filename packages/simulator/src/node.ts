/** One simulated node: its machine (clock, disk, random numbers) and, while it runs, its state and timers. */
import { type Address, copyPlainData, type Millis, type Protocol, type Shape } from '@weekend/protocol';
import { Clock, type ClockSetting, type Micros } from './clock.ts';
import type { CrashPoint } from './faults.ts';
import type { Packet } from './packet.ts';
import { Random } from './random.ts';

export class Node<S extends Shape> {
  readonly address: Address;
  readonly cluster: readonly Address[];
  readonly protocol: Protocol<S>;
  readonly clock: Clock;
  /** The saved data, which survives crashes. */
  readonly disk: Partial<S['Durable']>;
  /** The state in memory. Undefined while the node is stopped. */
  state: S['State'] | undefined = undefined;
  paused = false;
  /** Events that arrived during a pause. */
  waiting: (Packet<S> | Timer<S>)[] = [];
  readonly timers = new Map<S['Timer'], Timer<S>>();
  /** Planned crashes that have not happened yet. */
  aims: Pending[] = [];
  /** Each node has its own random streams, so nodes do not affect each other's choices. */
  readonly networkRandom: Random;
  readonly delays: Random;
  readonly draw: (options: number) => number;

  readonly #random: Random;

  constructor(address: Address, cluster: readonly Address[], protocol: Protocol<S>, machine: Machine<S>) {
    this.address = address;
    this.cluster = cluster;
    this.protocol = protocol;
    this.clock = machine.clock;
    this.disk = machine.disk;
    this.networkRandom = machine.networkRandom;
    this.delays = machine.delays;
    this.#random = machine.random;
    this.draw = (options) => machine.random.below(options);
  }

  /** Returns an independent copy that shares only the code. The caller copies `waiting`. */
  fork(): Node<S> {
    const machine = {
      clock: this.clock.fork(),
      disk: copyPlainData(this.disk),
      networkRandom: this.networkRandom.fork(),
      delays: this.delays.fork(),
      random: this.#random.fork(),
    };
    const fork = new Node(this.address, this.cluster, this.protocol, machine);
    fork.state = copyPlainData(this.state);
    fork.paused = this.paused;
    fork.aims = this.aims.map((pending) => ({ ...pending }));
    for (const timer of this.timers.values()) Object.assign(fork.timer(timer.name), timer, { node: fork });
    return fork;
  }

  timer(name: S['Timer']): Timer<S> {
    let timer = this.timers.get(name);
    if (!timer) {
      timer = new Timer(this, name);
      this.timers.set(name, timer);
    }
    return timer;
  }

  /** Removes everything that a crash destroys. */
  forget(): void {
    this.state = undefined;
    this.paused = false;
    this.waiting = [];
    for (const timer of this.timers.values()) timer.armed = false;
  }

  /** Returns whether a planned crash happens at this point. */
  reachCrashPoint(when: CrashPoint['when'], what: CrashPoint['what']): boolean {
    if (this.aims.length === 0) return false;
    const counting = this.aims.filter(({ aim }) => aim.when === when && aim.what === what);
    for (const pending of counting) pending.left--;
    this.aims = this.aims.filter(({ left }) => left > 0);
    return counting.some(({ left }) => left === 0);
  }
}

/** The parts of a node that survive a crash. */
interface Machine<S extends Shape> {
  clock: Clock;
  disk: Partial<S['Durable']>;
  networkRandom: Random;
  delays: Random;
  random: Random;
}

/** Creates the machine of one node for one seed. */
export function machine<S extends Shape>(seed: number, address: Address, initialState: InitialState<S>): Machine<S> {
  return {
    clock: new Clock(initialState.clock),
    disk: copyPlainData(initialState.saved ?? {}),
    networkRandom: new Random(seed, `network of ${address}`),
    delays: new Random(seed, `timers of ${address}`),
    random: new Random(seed, `dice of ${address}`),
  };
}

interface InitialState<S extends Shape> {
  saved: Partial<S['Durable']> | undefined;
  clock: ClockSetting | undefined;
}

interface Pending {
  aim: CrashPoint;
  /** The number of saves or sends until the crash, including the one at which the node crashes. */
  left: number;
}

export class Timer<S extends Shape> {
  readonly node: Node<S>;
  readonly name: S['Timer'];
  armed = false;
  /**
   * When the timer was set, by the node's own clock, and the shortest and the longest delay that the node requested.
   */
  setAt: Micros = 0;
  min: Millis = 0;
  max: Millis = 0;
  /** The times at which the timer fires: by the node's own clock, and in real time. */
  dueByClock: Micros = 0;
  due: Micros = 0;
  /**
   * The time at which the queue checks this timer next. While the timer runs, this is never after `due`. A follower
   * restarts its timer at each heartbeat, which usually moves `due` to a later time. The queue does not change then: if
   * the timer is not due at the check, the queue plans another check.
   */
  queuedAt = Number.POSITIVE_INFINITY;

  constructor(node: Node<S>, name: S['Timer']) {
    this.node = node;
    this.name = name;
  }
}
