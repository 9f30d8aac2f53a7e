/**
 * A node's timers, by name, in real time. A timer that was restarted or cleared does not fire, even if it was already
 * due.
 */
import type { Millis, Shape, TimerChange } from '@weekend/protocol';
import type { Clock } from './clock.ts';

type Armed =
  | { kind: 'running'; handle: NodeJS.Timeout }
  /** The timer is due. It fires after the process has read the messages that are waiting. */
  | { kind: 'next'; handle: NodeJS.Immediate }
  | { kind: 'due' };

/** `setTimeout` accepts at most 31 bits. A longer delay is split. */
const longestTimeout = 2 ** 31 - 1;

export type NodeTimers<S extends Shape> = Pick<Timers<S>, 'apply' | 'claim' | 'stopAll'>;

export class Timers<S extends Shape> {
  readonly #armed = new Map<S['Timer'], Armed>();
  readonly #clock: Clock;
  readonly #onDue: (timer: S['Timer']) => void;

  /** Calls `onDue` when a timer is due. Its handler may run later; `claim` then says whether the timer is still due. */
  constructor(clock: Clock, onDue: (timer: S['Timer']) => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  apply({ timer, range }: TimerChange<S>): void {
    // The timer already fires as soon as possible, so setting it again changes nothing.
    if (range?.max === 0 && this.#armed.get(timer)?.kind === 'next') return;
    this.#stop(timer);
    if (range?.max === 0) this.#fireNext(timer);
    else if (range) this.#wait(timer, this.#clock() + range.min + Math.random() * (range.max - range.min));
  }

  /**
   * Returns whether `timer` is due and was neither restarted nor cleared since. The timer is no longer due afterwards.
   */
  claim(timer: S['Timer']): boolean {
    return this.#armed.get(timer)?.kind === 'due' && this.#armed.delete(timer);
  }

  stopAll(): void {
    for (const timer of [...this.#armed.keys()]) this.#stop(timer);
  }

  #wait(timer: S['Timer'], due: Millis): undefined {
    const remainingMs = Math.ceil(Math.max(0, due - this.#clock()));
    const handle = setTimeout(() => this.#fire(timer, due), Math.min(remainingMs, longestTimeout));
    this.#armed.set(timer, { kind: 'running', handle });
  }

  /** Lets a timer fire. Node.js may call this function slightly early. The timer then waits for the remaining time. */
  #fire(timer: S['Timer'], due: Millis): undefined {
    if (this.#clock() < due) return this.#wait(timer, due);
    // After a pause of the process, messages and timers are ready at the same time. Messages go first, because the
    // leader's heartbeat may be among them.
    this.#fireNext(timer);
  }

  #fireNext(timer: S['Timer']): undefined {
    this.#armed.set(timer, { kind: 'next', handle: setImmediate(() => this.#reportDue(timer)) });
  }

  #reportDue(timer: S['Timer']): void {
    this.#armed.set(timer, { kind: 'due' });
    this.#onDue(timer);
  }

  #stop(timer: S['Timer']): void {
    const armed = this.#armed.get(timer);
    if (armed?.kind === 'running') clearTimeout(armed.handle);
    if (armed?.kind === 'next') clearImmediate(armed.handle);
    this.#armed.delete(timer);
  }
}
