/** A correct file after step 1. `npm run stubs` generates it. */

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

  atMost: () => notWritten('atMost – run at most `limit` tasks at the same time'),
  longLoop: () => notWritten('longLoop – run a long loop without blocking other coroutines'),
  future: () => notWritten('future – create a value that can be read before it arrives'),
  incrementUnsafely: () => notWritten('incrementUnsafely – increment the cell without a lock'),
  incrementSafely: () => notWritten('incrementSafely – increment the cell while you hold the lock'),
  mutex: () => notWritten('mutex – create a lock that one caller holds at a time'),
  channel: () => notWritten('channel – create a queue that passes values between coroutines'),
  transfer: () => notWritten('transfer – transfer money while you hold the locks of both accounts'),
  countPrimes: () => notWritten('countPrimes – count the primes in a range'),
  countPrimesOn: () => notWritten('countPrimesOn – count the primes in a range with several workers'),
  addUnsafely: () => notWritten('addUnsafely – increment a shared counter without `Atomics`'),
  addSafely: () => notWritten('addSafely – increment a shared counter with `Atomics`'),
  speedUp: () => notWritten('speedUp – calculate the speed-up with Amdahl’s law'),
};
