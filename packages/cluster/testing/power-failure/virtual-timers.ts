/** The timers of a node in virtual time. */
import type { NodeTimers } from '@weekend/process';
import type { TimerChange } from '@weekend/protocol';
import type { Raft } from '@weekend/raft';
import type { SeededRandom, VirtualTime } from './virtual-time.ts';

type Timer = Raft['Timer'];

export class VirtualTimers implements NodeTimers<Raft> {
  readonly #time: VirtualTime;
  readonly #random: SeededRandom;
  readonly #onDue: (timer: Timer) => void;
  readonly #cancel = new Map<Timer, () => void>();
  readonly #due = new Set<Timer>();

  constructor(time: VirtualTime, random: SeededRandom, onDue: (timer: Timer) => void) {
    this.#time = time;
    this.#random = random;
    this.#onDue = onDue;
  }

  apply({ timer, range }: TimerChange<Raft>): void {
    this.#stop(timer);
    if (!range) return;
    const fire = () => {
      this.#due.add(timer);
      this.#onDue(timer);
    };
    this.#cancel.set(timer, this.#time.after(this.#random.between(range.min, range.max), fire));
  }

  claim(timer: Timer): boolean {
    return this.#due.delete(timer);
  }

  stopAll(): void {
    for (const timer of [...this.#cancel.keys()]) this.#stop(timer);
  }

  #stop(timer: Timer): void {
    this.#cancel.get(timer)?.();
    this.#cancel.delete(timer);
    this.#due.delete(timer);
  }
}
