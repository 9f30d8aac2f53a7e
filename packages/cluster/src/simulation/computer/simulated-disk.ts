/** The disk below stage 06: an ordered store and chunk files. It can be slow, stall, and lose or tear unsynced writes. */
import type { ChunkStore, ClearableStore, Operation, Range } from '@weekend/log-store';
import type { DataFolder } from '@weekend/process';
import type { Millis } from '@weekend/protocol';
import type { Random } from '@weekend/simulator';
import type { SimulatedProcess, VirtualTime } from './virtual-time.ts';

/** The durable data of a disk. A chunk is null until it is completely written. */
export interface DiskImage {
  keys: Map<string, string>;
  chunks: Map<number, string | null>;
}

export const emptyImage = (): DiskImage => ({ keys: new Map(), chunks: new Map() });

export class SimulatedDisk {
  maxSyncTime: Millis = 1;
  isStalled = false;
  readonly #time: VirtualTime;
  readonly #random: Random;
  #durable = emptyImage();
  #visible = new Map<string, string>();
  #unsynced: Operation[] = [];
  #syncedCount = 0;

  constructor(time: VirtualTime, random: Random) {
    this.#time = time;
    this.#random = random;
  }

  open(owner: SimulatedProcess): DataFolder {
    const done = () => Promise.resolve();
    return {
      store: this.#store(owner),
      openChunks: async () => this.#chunks(owner),
      // This disk has no files to append to. `value-files.ts` has a crash test of its own.
      addValueFiles: async (log) => log,
      check: done,
      close: done,
    };
  }

  /** Keeps only the first of the unsynced operations. The last one that is kept can be torn. */
  losePower(): void {
    const kept = this.#unsynced.slice(0, this.#random.between(0, this.#unsynced.length));
    const last = kept.at(-1);
    if (last?.type === 'put' && this.#random.happens(0.5))
      kept.push({ ...last, value: last.value.slice(0, this.#random.below(last.value.length)) });
    apply(this.#durable.keys, kept);
    this.restore(this.#durable);
  }

  copy(): DiskImage {
    return structuredClone(this.#durable);
  }

  restore(image: DiskImage): void {
    this.#durable = image;
    this.#visible = new Map(image.keys);
    this.#unsynced = [];
  }

  #store(owner: SimulatedProcess): ClearableStore {
    const visible = this.#visible;
    const batch: ClearableStore['batch'] = async (operations, { sync = false } = {}) => {
      apply(visible, operations);
      for (const operation of operations) this.#unsynced.push(operation);
      const end = this.#syncedCount + this.#unsynced.length;
      await this.#wait(owner, sync);
      if (!sync || end <= this.#syncedCount) return;
      apply(this.#durable.keys, this.#unsynced.splice(0, end - this.#syncedCount));
      this.#syncedCount = end;
    };
    return {
      batch,
      get: async (key) => visible.get(key),
      clear: (range) => batch(entriesIn(visible, range).map(([key]) => ({ type: 'del', key }))),
      async *iterator(range) {
        yield* entriesIn(visible, range);
      },
    };
  }

  #chunks(owner: SimulatedProcess): ChunkStore {
    const { chunks } = this.#durable;
    return {
      list: async () => [...chunks.keys()],
      read: async (number) => chunks.get(number) ?? Promise.reject(new Error(`chunk ${number} is missing or damaged`)),
      write: async (number, text) => {
        chunks.set(number, null);
        await this.#wait(owner, true);
        chunks.set(number, text);
      },
      delete: async (number) => {
        await this.#wait(owner, false);
        chunks.delete(number);
      },
    };
  }

  async #wait(owner: SimulatedProcess, syncs: boolean): Promise<void> {
    await this.#time.pass(syncs ? this.#random.between(1, this.maxSyncTime) : 0, owner);
    while (this.isStalled) await this.#time.pass(50, owner);
  }
}

function entriesIn(keys: ReadonlyMap<string, string>, { gte = '', lt, reverse }: Range = {}): [string, string][] {
  const found = [...keys]
    .filter(([key]) => key >= gte && (lt === undefined || key < lt))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return reverse ? found.reverse() : found;
}

function apply(keys: Map<string, string>, operations: readonly Operation[]): void {
  for (const operation of operations)
    if (operation.type === 'put') keys.set(operation.key, operation.value);
    else keys.delete(operation.key);
}
