/** A correct lock, for student functions that need a lock as an argument. It reports each wait, acquisition and release. */
import type { Mutex, Release } from '@weekend/concurrency';

export interface LockObserver {
  waits?(): void;
  acquired?(): void;
  released?(): void;
}

export class FairLock implements Mutex {
  held = false;
  readonly #waiting: (() => void)[] = [];
  readonly #observer: LockObserver;

  constructor(observer: LockObserver = {}) {
    this.#observer = observer;
  }

  async acquire(): Promise<Release> {
    if (this.held) this.#observer.waits?.();
    if (this.held) await new Promise<void>((turn) => this.#waiting.push(turn));
    this.held = true;
    this.#observer.acquired?.();
    let isReleased = false;
    return () => {
      if (isReleased) return;
      isReleased = true;
      this.#observer.released?.();
      const next = this.#waiting.shift();
      if (next) next();
      else this.held = false;
    };
  }

  async run<T>(critical: () => Promise<T>): Promise<T> {
    const release = await this.acquire();
    try {
      return await critical();
    } finally {
      release();
    }
  }
}
