/** The types of stage 01, and its functions in the order in which a student writes them. */
import type { World } from './world.ts';

export interface Concurrency {
  oneAfterAnother<T>(tasks: readonly Task<T>[]): Promise<T[]>;
  allAtOnce<T>(tasks: readonly Task<T>[]): Promise<T[]>;
  atMost<T>(limit: number, tasks: readonly Task<T>[]): Promise<T[]>;
  longLoop(world: World, count: number, step: (index: number) => void): Promise<void>;
  future<T>(): Future<T>;
  incrementUnsafely(cell: Cell): Promise<void>;
  incrementSafely(cell: Cell, lock: Mutex): Promise<void>;
  mutex(): Mutex;
  channel<T>(capacity: number): Channel<T>;
  transfer(from: Account, to: Account, amount: number): Promise<void>;
  countPrimes(from: number, to: number): number;
  countPrimesOn(workers: Workers, from: number, to: number): Promise<number>;
  addUnsafely(counter: Int32Array, times: number): void;
  addSafely(counter: Int32Array, times: number): void;
  speedUp(parallelShare: number, workers: number): number;
}

/** A function that starts a task when it is called. */
export type Task<T> = () => Promise<T>;

/** A value that will be available later. */
export interface Future<T> {
  /** Resolves the future with a value. Returns false if it was already settled. */
  resolve(value: T): boolean;
  /** Rejects the future with an error. Returns false if it was already settled. */
  reject(error: unknown): boolean;
  /**
   * Waits until the future is settled, and returns the value or throws the error. Can be called several times, also after the
   * future was settled.
   */
  read(): Promise<T>;
}

/** A number that takes time to read and to write, like one in a database. */
export interface Cell {
  /** Resolves with the current number. */
  read(): Promise<number>;
  /** Replaces the number. Resolves when it is written. */
  write(value: number): Promise<void>;
}

/** A lock. One caller holds it at a time; waiting callers get it in the order of their calls. */
export interface Mutex {
  /** Waits for the lock and returns the function that releases it. */
  acquire(): Promise<Release>;
  /** Runs `critical` while holding the lock, and returns its result. Releases the lock afterwards, also after an error. */
  run<T>(critical: () => Promise<T>): Promise<T>;
}

/** Releases the lock. A second call throws or does nothing. */
export type Release = () => void;

/** A queue between coroutines. It holds at most `capacity` values. */
export interface Channel<T> {
  /** Waits until there is room. Rejects if the channel is closed. */
  send(value: T): Promise<void>;
  /** Waits for a value and returns it. If the channel is closed and empty, returns `{ kind: 'closed' }`. */
  receive(): Promise<Received<T>>;
  /** Ends sending. Values that were sent before can still be received. A second call changes nothing. */
  close(): void;
}

export type Received<T> =
  | {
      kind: 'value';
      /** The value that was sent. */
      value: T;
    }
  | { kind: 'closed' };

/** A bank account. Hold its lock while you read or write the balance. */
export interface Account {
  /** Unique for each account. */
  readonly id: number;
  /** Protects the balance of this account. */
  readonly lock: Mutex;
  /** Resolves with the balance. */
  read(): Promise<number>;
  /** Replaces the balance. Resolves when it is written. */
  write(balance: number): Promise<void>;
}

/** Threads that have loaded your file. */
export interface Workers {
  /** The number of threads. */
  readonly count: number;
  /** Calls your `countPrimes(from, to)` on a free thread. Waits if all threads are busy. */
  run(from: number, to: number): Promise<number>;
}
