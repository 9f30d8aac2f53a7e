/**
 * An ordered store with a disk that can fail. It records every operation, so one run shows what a crash at any moment would leave
 * in the store.
 */
import type { Operation, OrderedStore, Range, Saved, WriteOptions } from '@weekend/log-store';
import type { Changes } from '@weekend/protocol';

export type Contents = ReadonlyMap<string, string>;

/** An event of a run. */
export type StoreEvent =
  | { kind: 'operation'; operation: Operation; batch: number }
  /** A sync has ended. The first `covers` events are durable. Later operations are not, because they were done during the sync. */
  | { kind: 'synced'; batch: number; covers: number }
  | { kind: 'failed'; batch: number; code: DiskError }
  /** Calls to the student's log, and their results. */
  | { kind: 'opened'; saved: Saved }
  | { kind: 'refused' | 'closed' }
  | { kind: 'called'; save: number; changes: Changes<Saved> }
  | { kind: 'done' | 'rejected'; save: number }
  /** A sentence about something else that the test does. */
  | { kind: 'note'; text: string };

type DiskError = 'ENOSPC' | 'EIO';

/** A batch of operations that the disk has not finished. */
interface RunningBatch {
  batch: number;
  operations: readonly Operation[];
  sync: boolean;
  /** The number of events that the sync makes durable. Undefined until the operations are done and only the sync is missing. */
  covers?: number;
  resolve(): void;
  reject(error: Error): void;
}

/** The data that a crash leaves. `unsynced` operations are in the store, but the next power failure can remove them. */
export interface StoreAfterCrash {
  durable: Contents;
  unsynced?: readonly Operation[];
}

export class SimulatedStore implements OrderedStore {
  /** The durable data at the start. */
  readonly durable: Contents;
  readonly tape: StoreEvent[] = [];
  /** The free space of the disk, in characters. */
  room = Number.POSITIVE_INFINITY;
  /** Whether the disk has free space again as soon as one batch has failed. */
  recovers = false;
  /** Whether every batch fails, even one without operations. */
  broken = false;
  /** The number of values that can be read before every read fails. */
  readable = Number.POSITIVE_INFINITY;
  /** Whether a batch finishes during its call, without `step`. */
  readonly #atOnce: boolean;
  readonly #contents: Map<string, string>;
  readonly #running: RunningBatch[] = [];
  #batches = 0;
  /** The cost so far: characters written, values read, and syncs. */
  readonly asked = { written: 0, read: 0, syncs: 0 };

  constructor({ durable, unsynced = [] }: StoreAfterCrash, { atOnce }: { atOnce: boolean }) {
    this.durable = durable;
    this.#contents = new Map(durable);
    this.#atOnce = atOnce;
    for (const operation of unsynced) this.#do(operation, 0);
  }

  /** All data in the store, durable or not. */
  get contents(): Contents {
    return this.#contents;
  }

  /** The number of running batches. */
  get steps(): number {
    return this.#running.length;
  }

  /** Continues one running batch. The first step runs its operations, the second one syncs. */
  step(which: number): void {
    const running = this.#running[which] as RunningBatch;
    if (running.covers === undefined) {
      if (!this.#perform(running)) {
        this.#running.splice(which, 1);
        return;
      }
      if (running.sync) {
        running.covers = this.tape.length;
        return;
      }
    }
    this.#running.splice(which, 1);
    const { batch, covers } = running;
    if (covers !== undefined) this.tape.push({ kind: 'synced', batch, covers });
    running.resolve();
  }

  async get(key: string): Promise<string | undefined> {
    this.#countRead();
    return this.#contents.get(checkKey(key));
  }

  async batch(operations: readonly Operation[], { sync = false }: WriteOptions = {}): Promise<void> {
    for (const operation of operations) checkOperation(operation);
    this.#batches += 1;
    this.asked.written += operations.reduce((sum, operation) => sum + sizeOf(operation), 0);
    if (sync) this.asked.syncs += 1;
    const settled = new Promise<void>((resolve, reject) => {
      const copied = operations.map((operation) => ({ ...operation }));
      this.#running.push({ batch: this.#batches, operations: copied, sync, resolve, reject });
    });
    while (this.#atOnce && this.#running.length > 0) this.step(0);
    return settled;
  }

  async *iterator({ gte = '', lt, reverse = false }: Range = {}): AsyncGenerator<[key: string, value: string]> {
    const keys = [...this.#contents.keys()].filter((key) => key >= gte && (lt === undefined || key < lt)).sort(byCode);
    for (const key of reverse ? keys.reverse() : keys) {
      this.#countRead();
      yield [key, this.#contents.get(key) ?? ''];
    }
  }

  #countRead(): void {
    this.asked.read += 1;
    if (this.asked.read > this.readable) throw new Error('EIO: i/o error, read');
  }

  /** Returns false if the disk is broken or full. On a full disk, runs the operations that fit, and a part of the next one. */
  #perform(running: RunningBatch): boolean {
    const { operations, batch } = running;
    if (this.broken) return this.#fail(running, 'EIO', 'i/o error, write');
    for (const operation of operations) {
      const size = sizeOf(operation);
      if (size > this.room) {
        const part = firstPart(operation, this.room);
        if (part) this.#do(part, batch);
        this.room = this.recovers ? Number.POSITIVE_INFINITY : 0;
        return this.#fail(running, 'ENOSPC', 'no space left on device, write');
      }
      this.room -= size;
      this.#do(operation, batch);
    }
    return true;
  }

  #fail({ batch, reject }: RunningBatch, code: DiskError, reason: string): false {
    this.tape.push({ kind: 'failed', batch, code });
    reject(Object.assign(new Error(`${code}: ${reason}`), { code }));
    return false;
  }

  #do(operation: Operation, batch: number): void {
    this.tape.push({ kind: 'operation', operation, batch });
    apply(this.#contents, operation);
  }
}

export function apply(contents: Map<string, string>, operation: Operation): void {
  if (operation.type === 'put') contents.set(operation.key, operation.value);
  else contents.delete(operation.key);
}

/** Applies the operations among these events, and returns the resulting contents. */
export function contentsAfter(before: Contents, events: readonly StoreEvent[]): Map<string, string> {
  const contents = new Map(before);
  for (const event of events) if (event.kind === 'operation') apply(contents, event.operation);
  return contents;
}

/** Returns how many events are durable after the first `moment` events. */
export const durableEvents = (tape: readonly StoreEvent[], moment: number): number =>
  tape.slice(0, moment).reduce((most, event) => (event.kind === 'synced' ? Math.max(most, event.covers) : most), 0);

const sizeOf = (operation: Operation): number =>
  operation.key.length + (operation.type === 'put' ? operation.value.length : 0);

/** Returns the part of an operation that fits into `room` characters. */
function firstPart(operation: Operation, room: number): Operation | undefined {
  const left = room - operation.key.length;
  if (left < 0 || operation.type === 'del') return undefined;
  return { ...operation, value: operation.value.slice(0, left) };
}

const byCode = (a: string, b: string): number => (a < b ? -1 : 1);

/**
 * Refuses an invalid operation. A real store would convert a value that is not a string, and return the converted value
 * later.
 */
function checkOperation(operation: Operation): void {
  const { type, key } = operation;
  if (type !== 'put' && type !== 'del')
    throw new TypeError(`Cannot write a batch: an operation has the type ${String(type)}. Expected: put or del`);
  checkKey(key);
  if (type === 'put' && typeof operation.value !== 'string')
    throw new TypeError(`Cannot put ${key}: its value is of type ${typeof operation.value}. Expected: a string`);
}

function checkKey(key: string): string {
  if (typeof key === 'string' && /^[\0-\x7f]+$/.test(key)) return key;
  throw new TypeError(
    `Cannot use the key ${JSON.stringify(key)}. Expected: a string of at least one character, all of them ASCII`,
  );
}
