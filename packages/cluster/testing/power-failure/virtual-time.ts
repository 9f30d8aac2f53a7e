/** Virtual time and random numbers for nodes that share one process. A seed gives the same run every time. */

export class VirtualTime {
  /** The time in milliseconds. */
  now = 0;
  readonly #events = new Map<number, (() => void)[]>();

  /** Runs `event` after `delay` milliseconds. Returns a function that cancels it. */
  after(delay: number, event: () => void): () => void {
    const at = this.now + delay;
    let isCancelled = false;
    const events = this.#events.get(at) ?? [];
    events.push(() => isCancelled || event());
    this.#events.set(at, events);
    return () => {
      isCancelled = true;
    };
  }

  /** Runs everything that happens in the next `duration` milliseconds. */
  async pass(duration: number): Promise<void> {
    for (const end = this.now + duration; this.now < end; this.now++)
      for (let due = this.#takeDue(); due; due = this.#takeDue()) {
        for (const event of due) event();
        // Waits until the nodes have handled the event, because they use `setImmediate` and promises.
        await new Promise((resolve) => setImmediate(resolve));
      }
  }

  #takeDue(): (() => void)[] | undefined {
    const due = this.#events.get(this.now);
    this.#events.delete(this.now);
    return due;
  }
}

/** A random number generator: Mulberry32. */
export class SeededRandom {
  #state: number;

  constructor(seed: number) {
    this.#state = seed;
  }

  /** Returns a whole number from min to max. */
  between(min: number, max: number): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.#state ^ (this.#state >>> 15), this.#state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return min + (((bits ^ (bits >>> 14)) >>> 0) % (max - min + 1));
  }

  pick<T>(options: readonly T[]): T {
    return options[this.between(0, options.length - 1)] as T;
  }
}
