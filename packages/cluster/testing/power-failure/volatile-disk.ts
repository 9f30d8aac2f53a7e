/** A disk whose saves become durable after a delay, in their order. A power failure loses all saves that are not durable yet. */
import type { OpenedLog, Saved } from '@weekend/log-store';
import { applyChanges, type Changes, copyPlainData, type Shape } from '@weekend/protocol';
import type { SeededRandom, VirtualTime } from './virtual-time.ts';

interface Save {
  changes: Changes<Saved>;
  onDurable(): void;
}

export class VolatileDisk {
  /** How long a sync takes, in milliseconds. */
  syncTime = 1;
  readonly #time: VirtualTime;
  readonly #random: SeededRandom;
  readonly #durable: Saved;
  /** All saves that are not durable, in their order. */
  #pending: Save[] = [];
  #cancelSync: (() => void) | undefined;

  constructor(time: VirtualTime, random: SeededRandom, saved: Saved) {
    this.#time = time;
    this.#random = random;
    this.#durable = copyPlainData(saved);
  }

  open(): Pick<OpenedLog, 'saved' | 'save'> {
    return {
      saved: copyPlainData(this.#durable),
      save: (changes) =>
        new Promise((resolve) => {
          this.#pending.push({ changes: copyPlainData(changes), onDurable: resolve });
          if (!this.#cancelSync) this.#sync();
        }),
    };
  }

  /** Loses the pending saves. Some of the first ones may still reach the disk. */
  failPower(): void {
    this.#cancelSync?.();
    this.#cancelSync = undefined;
    this.#apply(this.#pending.slice(0, this.#random.between(0, this.#pending.length)));
    this.#pending = [];
  }

  /** Starts one sync for all pending saves. */
  #sync(): void {
    const count = this.#pending.length;
    this.#cancelSync = this.#time.after(this.syncTime, () => {
      const synced = this.#pending.splice(0, count);
      this.#apply(synced);
      for (const { onDurable } of synced) onDurable();
      this.#cancelSync = undefined;
      if (this.#pending.length > 0) this.#sync();
    });
  }

  #apply(saves: readonly Save[]): void {
    for (const { changes } of saves) applyChanges<Shape & { Durable: Saved }>(this.#durable, changes);
  }
}
