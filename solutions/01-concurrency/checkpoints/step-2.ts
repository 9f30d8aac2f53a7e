/**
 * The solution of this stage's main path: a correct file after step 2. `npm run stubs` generates it.
 * The further steps are solved in ../concurrency.ts.
 */

import type {
  Account,
  Cell,
  Channel,
  Concurrency,
  Future,
  Mutex,
  Received,
  Release,
  Task,
  Workers,
  World,
} from '@weekend/concurrency';
import { notWritten } from '@weekend/protocol';

export const concurrency: Concurrency = {
  async oneAfterAnother<T>(tasks: readonly Task<T>[]): Promise<T[]> {
    const results: T[] = [];
    // `await` pauses the loop, so the next task starts only when this one has finished.
    for (const task of tasks) results.push(await task());
    return results;
  },

  async allAtOnce<T>(tasks: readonly Task<T>[]): Promise<T[]> {
    // `map` starts every task before the first wait, so the tasks wait at the same time.
    return Promise.all(tasks.map((task) => task()));
  },

  async incrementUnsafely(cell: Cell): Promise<void> {
    // This race is intended: two callers can read the same value, and then one increment is lost.
    const value = await cell.read();
    await cell.write(value + 1);
  },

  async incrementSafely(cell: Cell, lock: Mutex): Promise<void> {
    // The lock covers both the read and the write, so no other caller can read the old value between them.
    await lock.run(() => concurrency.incrementUnsafely(cell));
  },

  atMost: () => notWritten('atMost – run at most `limit` tasks at the same time'),
  longLoop: () => notWritten('longLoop – run a long loop without blocking other coroutines'),
  future: () => notWritten('future – create a value that can be read before it arrives'),
  mutex: () => notWritten('mutex – create a lock that one caller holds at a time'),
  channel: () => notWritten('channel – create a queue that passes values between coroutines'),
  transfer: () => notWritten('transfer – transfer money while you hold the locks of both accounts'),
  countPrimes: () => notWritten('countPrimes – count the primes in a range'),
  countPrimesOn: () => notWritten('countPrimesOn – count the primes in a range with several workers'),
  addUnsafely: () => notWritten('addUnsafely – increment a shared counter without `Atomics`'),
  addSafely: () => notWritten('addSafely – increment a shared counter with `Atomics`'),
  speedUp: () => notWritten('speedUp – calculate the speed-up with Amdahl’s law'),
};
