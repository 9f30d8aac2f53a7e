/**
 * Runs a node's handlers, one after the other, and ensures that saves come before sends.
 *
 * One call of a handler is a turn. Turns form groups, and all turns of a group share one save. The messages of a group leave when
 * this save is durable, and after the messages of earlier groups, because they can depend on them. While the disk is busy, the next
 * turns run. For example, on a follower:
 *
 *     group 1   stores entries 7 and 8, replies twice   both replies wait for one sync
 *     group 2   replies to a heartbeat, saves nothing   this reply waits for group 1, because it can confirm entry 8
 *
 * Only the messages that the protocol's `EarlySends` allows, and those of `keepAlive`, leave before the save is durable.
 */
import type { OpenedLog, Saved } from '@weekend/log-store';
import {
  type Address,
  type Call,
  type Changes,
  type Millis,
  type Protocol,
  runHandler,
  type Shape,
} from '@weekend/protocol';
import { encode } from '../codec.ts';
import type { Counters } from '../counters.ts';
import type { StateSummary } from '../status.ts';
import { BatchedSaves } from './batched-saves.ts';
import type { Clock } from './clock.ts';
import type { EarlySends } from './early-sends.ts';
import { type EncodedSend, EncodingTurn } from './encoding-turn.ts';
import { diskFailure, type Failure, handlerFailure } from './failure.ts';
import { type NodeTimers, Timers } from './timers.ts';

export interface TurnLoopOptions<S extends Shape> {
  me: Address;
  peers: readonly Address[];
  protocol: Protocol<S>;
  log: Pick<OpenedLog, 'saved' | 'save'>;
  clock: Clock;
  /** Creates the node's timers, which call `onDue`. By default, the timers run in real time. */
  timers?(onDue: (timer: S['Timer']) => void): NodeTimers<S>;
  counters: Counters;
  describe(state: S['State']): StateSummary;
  /** The messages that may leave early. By default, every message waits until the saves before it are durable. */
  earlySends?: EarlySends<S> | undefined;
  /** Encodes a message to another node. By default, it becomes JSON, like all other messages. */
  encodeForPeer?: typeof encode;
  /**
   * Sends messages. `description` describes the state after the handler calls that sent them. It is missing for early
   * messages and after a failure, because this state is not durable.
   */
  release(sends: readonly EncodedSend[], description: StateSummary | undefined): void;
  /**
   * Called with true when too many handler calls are waiting: stop calling `post`. Called with false when you can call `post`
   * again.
   */
  overloaded(isOverloaded: boolean): void;
}

interface Group {
  turns: number;
  sends: EncodedSend[];
  /** Whether a handler call of this group has saved something. */
  saves: boolean;
  /**
   * Whether a handler call of this group has saved a field that is not in `EarlySends.fields`. Then no message leaves
   * early.
   */
  blocksEarly: boolean;
  isDurable: boolean;
  description: StateSummary | undefined;
  /** The time at which the group began to wait for the disk. */
  closedAt: Millis;
}

/**
 * The maximum number of waiting calls. If there are more, the node stops reading from the network. This also limits how
 * long a timer can be delayed.
 */
const maxWaitingCalls = 1_000;

/**
 * The maximum number of handler calls whose saves are not durable yet. At this number, no more handlers run until some
 * saves are durable.
 */
const maxUnsavedTurns = 20_000;

/**
 * The time after which the node sends the messages of `keepAlive` if other messages still wait for the disk. It repeats
 * them at the same interval.
 */
const keepAliveInterval: Millis = 50;

/**
 * The time after which a disk counts as stalled. The node then sends nothing until its saves are durable, so that the
 * other nodes replace it as their leader.
 */
const stallTimeout: Millis = 2_000;

export class TurnLoop<S extends Shape> {
  readonly #options: TurnLoopOptions<S>;
  readonly #timers: NodeTimers<S>;
  #cluster: readonly Address[] = [];
  readonly #saves: BatchedSaves;
  #state: S['State'] | undefined;
  #waitingCalls: Call<S>[] = [];
  /** The group that the next handler call joins. */
  #group: Group = emptyGroup();
  /** Earlier groups whose messages are not sent yet, in order. */
  #closed: Group[] = [];
  /** The messages of the current group that may leave before its save is durable. */
  #earlySends: EncodedSend[] = [];
  /** Describes the last state that is durable. */
  #durable: StateSummary = {};
  #unsavedTurns = 0;
  #isRunning = false;
  #scheduled = false;
  #overloaded = false;
  #cut = false;
  #failure: Failure | undefined;
  #lastKeepAlive: Millis = 0;
  readonly #ended = Promise.withResolvers<Failure | undefined>();

  constructor(options: TurnLoopOptions<S>) {
    this.#options = options;
    this.#saves = new BatchedSaves(options.log.saved);
    const onDue = (timer: S['Timer']) => this.post({ kind: 'timer', timer });
    this.#timers = options.timers?.(onDue) ?? new Timers(options.clock, onDue);
  }

  /**
   * Resolves when the last handler call is complete and its saves are durable: with undefined after `finish`, otherwise
   * with the failure.
   */
  get ended(): Promise<Failure | undefined> {
    return this.#ended.promise;
  }

  /** How long the oldest unfinished save has waited for the disk, or 0. */
  get diskWait(): Millis {
    const [oldest] = this.#closed;
    return oldest ? this.#options.clock() - oldest.closedAt : 0;
  }

  /** Starts the protocol with these peers and this saved data. Calls that were posted before are dropped. */
  start(peers = this.#options.peers, saved = this.#options.log.saved): void {
    const { me } = this.#options;
    this.#cluster = [...new Set([me, ...this.#options.peers, ...peers])];
    this.#isRunning = true;
    this.post({ kind: 'start', me, peers, saved: saved as Partial<S['Durable']> });
  }

  post(call: Call<S>): void {
    if (!this.#isRunning) return;
    this.#waitingCalls.push(call);
    if (this.#waitingCalls.length >= maxWaitingCalls && !this.#overloaded) this.#setOverloaded(true);
    this.#schedule();
  }

  /** Ends the loop. The saves of completed handler calls are still written, and their messages are still sent. */
  finish(): void {
    this.#isRunning = false;
    this.#waitingCalls = [];
    this.#timers.stopAll();
    this.#endIfIdle();
  }

  /**
   * Ends the loop like a crash: messages that wait for a save are not sent, and the save may or may not reach the disk.
   */
  cut(): void {
    this.#closed = [];
    this.#cut = true;
    this.finish();
  }

  /** Runs the waiting calls after the current round of input, so that all messages that have arrived share a group. */
  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    setImmediate(() => this.#takeTurns());
  }

  #takeTurns(): void {
    this.#scheduled = false;
    // Runs no calls now. This function is called again when a save is complete.
    if (this.#unsavedTurns >= maxUnsavedTurns) return;
    const calls = this.#waitingCalls;
    this.#waitingCalls = [];
    for (const call of calls) {
      if (!this.#isRunning) break;
      this.#takeTurn(call);
    }
    if (this.#overloaded) this.#setOverloaded(false);
    // After an error, the state may be half changed, so it is not described.
    if (this.#group.turns > 0 && !this.#failure)
      this.#group.description = this.#options.describe(this.#state as S['State']);
    this.#save();
    this.#closeGroup();
    this.#sendEarly();
    this.#releaseSaved();
    this.#keepAlive();
  }

  #takeTurn(call: Call<S>): void {
    if (call.kind === 'timer' && !this.#timers.claim(call.timer)) return;
    const { protocol, clock, me, counters, earlySends, encodeForPeer } = this.#options;
    const isWaiting = this.#group.saves || this.#closed.length > 0;
    const limitEarly =
      earlySends && isWaiting ? (message: S['Message']) => earlySends.limit(message, this.#durable) : undefined;
    const turn = new EncodingTurn<S>(clock(), draw, this.#cluster, protocol.dynamicMembers, limitEarly, encodeForPeer);
    try {
      this.#state = runHandler(protocol, this.#state, call, turn);
      this.#saves.add(turn.saves);
    } catch (error) {
      this.#fail(handlerFailure(me, call, error));
      return;
    }
    this.#addSaves(turn.saves);
    counters.turns++;
    this.#group.turns++;
    const canSendEarly =
      turn.early.size > 0 &&
      this.diskWait < stallTimeout &&
      ![...this.#closed, this.#group].some((group) => group.blocksEarly);
    for (const send of turn.encodedSends)
      if (canSendEarly && turn.early.has(send)) this.#earlySends.push(send);
      else this.#group.sends.push(send);
    for (const change of turn.timers) this.#timers.apply(change);
  }

  #addSaves(saves: readonly Changes<S['Durable']>[]): void {
    if (saves.length === 0) return;
    // Puts the handler calls before the first save into a group of their own, so that their messages need not wait for
    // this save.
    if (!this.#group.saves) this.#closeGroup();
    this.#group.saves = true;
    const { fields = [] } = this.#options.earlySends ?? {};
    if (saves.some((changes) => Object.keys(changes).some((field) => !fields.includes(field))))
      this.#group.blocksEarly = true;
  }

  #sendEarly(): void {
    if (this.#earlySends.length === 0) return;
    this.#options.release(this.#earlySends, undefined);
    this.#earlySends = [];
  }

  /** Writes the saves of all handler calls of the group to the disk. */
  #save(): void {
    const changes = this.#saves.take();
    if (!changes) return;
    const group = this.#group;
    group.isDurable = false;
    this.#trySave(changes).then(
      () => {
        group.isDurable = true;
        this.#releaseSaved();
      },
      (error) => {
        this.#fail(diskFailure(this.#options.me, error));
        this.cut();
      },
    );
  }

  /** A student's log store can also throw instead of returning a rejected promise. */
  #trySave(changes: Changes<Saved>): Promise<void> {
    try {
      return Promise.resolve(this.#options.log.save(changes));
    } catch (error) {
      return Promise.reject(error);
    }
  }

  #closeGroup(): void {
    if (this.#group.turns === 0) return;
    this.#group.closedAt = this.#options.clock();
    this.#closed.push(this.#group);
    this.#unsavedTurns += this.#group.turns;
    this.#group = emptyGroup();
  }

  /** Sends the messages of the durable groups in order, up to the first group that is not durable yet. */
  #releaseSaved(): void {
    if (this.#cut) return;
    let [next] = this.#closed;
    while (next?.isDurable) {
      this.#closed.shift();
      this.#unsavedTurns -= next.turns;
      this.#durable = next.description ?? this.#durable;
      if (next.saves) this.#options.counters.turnsSynced += next.turns;
      this.#options.release(next.sends, next.description);
      [next] = this.#closed;
    }
    this.#endIfIdle();
    if (this.#waitingCalls.length > 0) this.#schedule();
  }

  /** Shows the other nodes that this one is alive while its disk is slow. */
  #keepAlive(): void {
    const { clock, protocol, release } = this.#options;
    const [oldest] = this.#closed;
    if (!oldest || !this.#isRunning || !protocol.keepAlive || this.diskWait >= stallTimeout) return;
    if (clock() - Math.max(oldest.closedAt, this.#lastKeepAlive) < keepAliveInterval) return;
    this.#lastKeepAlive = clock();
    const messages = protocol.keepAlive(this.#state as S['State'], this.#durable);
    release(
      messages.map(({ to, message }) => ({ to, text: encode(message) })),
      undefined,
    );
  }

  #fail(failure: Failure): void {
    this.#failure ??= failure;
    this.finish();
  }

  #endIfIdle(): void {
    const idle = this.#closed.length === 0 && this.#group.turns === 0;
    if (!this.#isRunning && (idle || this.#cut)) this.#ended.resolve(this.#failure);
  }

  #setOverloaded(isOverloaded: boolean): void {
    this.#overloaded = isOverloaded;
    this.#options.overloaded(isOverloaded);
  }
}

const emptyGroup = (): Group => ({
  turns: 0,
  sends: [],
  saves: false,
  blocksEarly: false,
  isDurable: true,
  description: undefined,
  closedAt: 0,
});

const draw = (options: number) => Math.floor(Math.random() * options);
