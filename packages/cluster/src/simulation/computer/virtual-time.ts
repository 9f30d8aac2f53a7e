/** Runs events in virtual time. Each event belongs to a simulated process, which can be paused or killed. */
import type { Millis } from '@weekend/protocol';

export interface SimulatedProcess {
  isKilled?: boolean;
  /** The time at which the process has finished its work. */
  busyUntil?: Millis;
  /** While the process is paused: its events that are due. */
  held?: TimedEvent[] | undefined;
}

export interface TimedEvent {
  owner: SimulatedProcess;
  /** Undefined if the event was cancelled. */
  run: (() => void) | undefined;
}

/** The process of the clients and of the simulation itself. It always runs. */
export const outside: SimulatedProcess = {};

export class VirtualTime {
  now: Millis = 0;
  eventCount = 0;
  /** The events of each millisecond, in order. */
  readonly #events = new Map<Millis, TimedEvent[]>();
  #current = outside;

  /** Schedules an event. By default, it belongs to the process that is running now. */
  after(delay: Millis, run: () => void, owner = this.#current): TimedEvent {
    return this.#schedule(this.now + Math.ceil(delay), { owner, run });
  }

  pass(duration: Millis, owner = outside): Promise<void> {
    return new Promise((resolve) => this.after(duration, resolve, owner));
  }

  /** Returns whether the condition became true before the timeout. */
  async until(condition: () => unknown, timeout: Millis): Promise<boolean> {
    for (const end = this.now + timeout; this.now < end; await this.pass(50)) if (await condition()) return true;
    return false;
  }

  /** Lets the running process work for this long. Its next events wait. */
  spend(duration: Millis): void {
    this.#current.busyUntil = Math.max(this.#current.busyUntil ?? 0, this.now) + duration;
  }

  resume(owner: SimulatedProcess): void {
    for (const event of owner.held ?? []) this.#schedule(this.now, event);
    owner.held = undefined;
  }

  async run(isDone: () => boolean): Promise<void> {
    await settlePromises();
    for (; this.#events.size > 0; this.#events.delete(this.now++))
      for (const event of this.#events.get(this.now) ?? []) {
        if (isDone()) return;
        if (!event.run || event.owner.isKilled) continue;
        if (this.#postpone(event)) continue;
        this.eventCount++;
        this.#current = event.owner;
        event.run();
        await settlePromises();
      }
  }

  /** Returns false if the process of the event can run now. */
  #postpone(event: TimedEvent): boolean {
    const { held, busyUntil = 0 } = event.owner;
    if (held) held.push(event);
    else if (busyUntil >= this.now + 1) this.#schedule(Math.floor(busyUntil), event);
    else return false;
    return true;
  }

  #schedule(at: Millis, event: TimedEvent): TimedEvent {
    const events = this.#events.get(at);
    if (events) events.push(event);
    else this.#events.set(at, [event]);
    return event;
  }
}

/** Node.js runs a tick that a promise has requested only after all promises have settled. No real timer runs in between. */
const settlePromises = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));
