/**
 * 01 · Concurrency. Read the task (README.md) first.
 *
 * A function that returns a promise can be `async`. There is no `setTimeout`: use `world.wait` to let
 * time pass. Replace each `notWritten(…)` with your code; helper functions of your own are welcome
 * below.
 */
import type { Account, Cell, Channel, Concurrency, Future, Mutex, Task, Workers, World } from '@weekend/concurrency';
import { notWritten } from '@weekend/protocol';

export const concurrency: Concurrency = {
  /**
   * Runs the tasks one after another: starts each when the previous one has finished. Returns their
   * results in order. If a task fails, fails with the same error and does not start the rest.
   */
  async oneAfterAnother<T>(tasks: readonly Task<T>[]): Promise<T[]> {
    // Main path.
    notWritten('oneAfterAnother – run the tasks one after another');
  },

  /**
   * Starts all tasks before it waits for any of them. Returns their results in the order of the tasks.
   * If tasks fail, fails with the error that occurred first. Here, tasks fail only by rejecting.
   */
  async allAtOnce<T>(tasks: readonly Task<T>[]): Promise<T[]> {
    // Main path.
    notWritten('allAtOnce – start all tasks at once, and wait for their results');
  },

  /**
   * Runs at most `limit` tasks at the same time. Starts them in order, and the next one as soon as one
   * has finished. Returns the results in the order of the tasks. A task can reject, or throw when it is
   * called. In that case, runs the other tasks too, and fails with the error that occurred first.
   */
  async atMost<T>(limit: number, tasks: readonly Task<T>[]): Promise<T[]> {
    // Going further: you can skip this function.
    notWritten('atMost – run at most `limit` tasks at the same time');
  },

  /**
   * Calls step(0), step(1), … step(count - 1). A step blocks the thread for at most 5 ms. Other
   * coroutines must never wait longer than 20 ms for the thread. If a step throws, stops and fails with
   * the same error.
   */
  async longLoop(world: World, count: number, step: (index: number) => void): Promise<void> {
    // Going further: you can skip this function.
    notWritten('longLoop – run a long loop without blocking other coroutines');
  },

  /**
   * A value that will be available later. The first `resolve` or `reject` settles it and returns true.
   * Later calls change nothing and return false. Each `read` waits until the value is settled, and all
   * readers get the same result. Every value is allowed, also `undefined`. An error can arrive before
   * the first reader, and must not count as an unhandled rejection.
   */
  future<T>(): Future<T> {
    // Going further: you can skip this function.
    notWritten('future – create a value that can be read before it arrives');
  },

  /** Reads the cell and writes the value plus 1, without any protection. Finishes after the write. */
  async incrementUnsafely(cell: Cell): Promise<void> {
    // Main path.
    notWritten('incrementUnsafely – increment the cell without a lock');
  },

  /**
   * Like `incrementUnsafely`, but no update is lost: every function that changes the cell holds `lock`.
   */
  async incrementSafely(cell: Cell, lock: Mutex): Promise<void> {
    // Main path.
    notWritten('incrementSafely – increment the cell while you hold the lock');
  },

  /**
   * A lock. One caller holds it at a time. Waiting callers get it in the order of their calls, and a new
   * caller never overtakes them. `run` releases it however `critical` ends: normally, with a rejection,
   * or by throwing at once. The function that `acquire` returns releases the lock once. A second call
   * does nothing or throws; it never releases the lock again.
   */
  mutex(): Mutex {
    // Going further: you can skip this function.
    notWritten('mutex – create a lock that one caller holds at a time');
  },

  /**
   * A queue for `capacity` values (1 or more). `send` waits while it is full, `receive` while it is
   * empty. Values arrive in the order in which they were sent, and waiting callers are served in the
   * order of their calls. After `close`, a new `send` fails. Values that were sent before can still be
   * received, also those of senders that are waiting. After them, every `receive` returns `{ kind:
   * 'closed' }`, also one that is already waiting.
   */
  channel<T>(capacity: number): Channel<T> {
    // Going further: you can skip this function.
    notWritten('channel – create a queue that passes values between coroutines');
  },

  /**
   * Transfers money. Holds the locks of both accounts from the first read to the last write, and
   * releases both however it ends. If `from` has less than `amount`, fails with an Error that you
   * create, and transfers nothing. Concurrent transfers in any directions never block each other
   * forever. A transfer from an account to itself changes nothing, and need not check the balance.
   */
  async transfer(from: Account, to: Account, amount: number): Promise<void> {
    // Going further: you can skip this function.
    notWritten('transfer – transfer money while you hold the locks of both accounts');
  },

  /** Returns the number of primes p with `from` <= p < `to`. A simple method is enough. */
  countPrimes(from: number, to: number): number {
    // Going further: you can skip this function.
    notWritten('countPrimes – count the primes in a range');
  },

  /**
   * Like `countPrimes`, with workers: each number is checked by one worker. All workers run at the same
   * time, on parts of about equal size. This thread only waits, so other coroutines can run. You may
   * await the started workers one by one.
   */
  async countPrimesOn(workers: Workers, from: number, to: number): Promise<number> {
    // Going further: you can skip this function.
    notWritten('countPrimesOn – count the primes in a range with several workers');
  },

  /**
   * Adds 1 to counter[0], `times` times, as if there were no other threads: reads it and writes the
   * value plus 1. Uses only the given array.
   */
  addUnsafely(counter: Int32Array, times: number): void {
    // Going further: you can skip this function.
    notWritten('addUnsafely – increment a shared counter without `Atomics`');
  },

  /**
   * Like `addUnsafely`, but with `Atomics`: no count is lost, even if other threads call `Atomics.add`
   * at the same time.
   */
  addSafely(counter: Int32Array, times: number): void {
    // Going further: you can skip this function.
    notWritten('addSafely – increment a shared counter with `Atomics`');
  },

  /**
   * Amdahl's law: how many times faster a job becomes with this number of workers, if the share
   * `parallelShare` can run in parallel.
   */
  speedUp(parallelShare: number, workers: number): number {
    // Going further: you can skip this function.
    notWritten('speedUp – calculate the speed-up with Amdahl’s law');
  },
};
