/**
 * 01 · Concurrency.
 *
 * A function that returns a promise can be `async`. There is no `setTimeout`: use `world.wait` to let time pass.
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

export const concurrency: Concurrency = {
  // step 1
  /**
   * Runs the tasks one after another: starts each when the previous one has finished. Returns their results in order. If a task
   * fails, fails with the same error and does not start the rest.
   */
  async oneAfterAnother<T>(tasks: readonly Task<T>[]): Promise<T[]> {
    // stub: run the tasks one after another
    const results: T[] = [];
    // why: `await` pauses the loop, so the next task starts only when this one has finished.
    for (const task of tasks) results.push(await task());
    return results;
  },

  // step 1
  /**
   * Starts all tasks before it waits for any of them. Returns their results in the order of the tasks. If tasks fail, fails with
   * the error that occurred first. Here, tasks fail only by rejecting.
   */
  async allAtOnce<T>(tasks: readonly Task<T>[]): Promise<T[]> {
    // stub: start all tasks at once, and wait for their results
    // why: `map` starts every task before the first wait, so the tasks wait at the same time.
    return Promise.all(tasks.map((task) => task()));
  },

  /**
   * Runs at most `limit` tasks at the same time. Starts them in order, and the next one as soon as one has finished. Returns
   * the results in the order of the tasks. A task can reject, or throw when it is called. In that case, runs the other tasks
   * too, and fails with the error that occurred first.
   */
  async atMost<T>(limit: number, tasks: readonly Task<T>[]): Promise<T[]> {
    // stub: run at most `limit` tasks at the same time
    const results: T[] = [];
    const queue = tasks.entries();
    let failure: { error: unknown } | undefined;
    // A free worker takes the next task from the shared queue.
    const work = async () => {
      for (const [index, task] of queue)
        try {
          results[index] = await task();
        } catch (error) {
          failure ??= { error };
        }
    };
    await Promise.all(Array.from({ length: limit }, work));
    if (failure) throw failure.error;
    return results;
  },

  /**
   * Calls step(0), step(1), … step(count - 1). A step blocks the thread for at most 5 ms. Other coroutines must never wait longer
   * than 20 ms for the thread. If a step throws, stops and fails with the same error.
   */
  async longLoop(world: World, count: number, step: (index: number) => void): Promise<void> {
    // stub: run a long loop without blocking other coroutines
    let since = world.now;
    for (let index = 0; index < count; index += 1) {
      step(index);
      if (world.now - since < longestHold) continue;
      await world.wait(0);
      since = world.now;
    }
  },

  /**
   * A value that will be available later. The first `resolve` or `reject` settles it and returns true. Later calls
   * change nothing and return false. Each `read` waits until the value is settled, and all readers get the same result.
   * Every value is allowed, also `undefined`. An error can arrive before the first reader, and must not count as an
   * unhandled rejection.
   */
  future<T>(): Future<T> {
    // stub: create a value that can be read before it arrives
    let settled = false;
    const { promise, resolve: deliver, reject: fail } = Promise.withResolvers<T>();
    // Without this handler, an error that arrives before the first reader would count as an unhandled rejection.
    promise.catch(() => {});
    const settle = (how: () => void) => {
      if (settled) return false;
      settled = true;
      how();
      return true;
    };
    return {
      resolve: (value) => settle(() => deliver(value)),
      reject: (error) => settle(() => fail(error)),
      read: () => promise,
    };
  },

  // step 2
  /** Reads the cell and writes the value plus 1, without any protection. Finishes after the write. */
  async incrementUnsafely(cell: Cell): Promise<void> {
    // stub: increment the cell without a lock
    // why: This race is intended: two callers can read the same value, and then one increment is lost.
    const value = await cell.read();
    await cell.write(value + 1);
  },

  // step 2
  /** Like `incrementUnsafely`, but no update is lost: every function that changes the cell holds `lock`. */
  async incrementSafely(cell: Cell, lock: Mutex): Promise<void> {
    // stub: increment the cell while you hold the lock
    // why: The lock covers both the read and the write, so no other caller can read the old value between them.
    await lock.run(() => concurrency.incrementUnsafely(cell));
  },

  /**
   * A lock. One caller holds it at a time. Waiting callers get it in the order of their calls, and a new caller never
   * overtakes them. `run` releases it however `critical` ends: normally, with a rejection, or by throwing at once. The
   * function that `acquire` returns releases the lock once. A second call does nothing or throws; it never releases the
   * lock again.
   */
  mutex(): Mutex {
    // stub: create a lock that one caller holds at a time
    const waiting: (() => void)[] = [];
    let held = false;

    const acquire = async (): Promise<Release> => {
      if (held) await new Promise<void>((turn) => waiting.push(turn));
      held = true;
      return once(() => {
        // Passes the lock to the next waiting function without freeing it, so no new caller can take it in between.
        const next = waiting.shift();
        if (next) next();
        else held = false;
      });
    };

    return {
      acquire,
      async run(critical) {
        const release = await acquire();
        try {
          return await critical();
        } finally {
          release();
        }
      },
    };
  },

  /**
   * A queue for `capacity` values (1 or more). `send` waits while it is full, `receive` while it is empty. Values arrive in the
   * order in which they were sent, and waiting callers are served in the order of their calls. After `close`, a new `send` fails.
   * Values that were sent before can still be received, also those of senders that are waiting. After them, every `receive`
   * returns `{ kind: 'closed' }`, also one that is already waiting.
   */
  channel<T>(capacity: number): Channel<T> {
    // stub: create a queue that passes values between coroutines
    const values: T[] = [];
    const senders: { value: T; sent: () => void }[] = [];
    const receivers: ((received: Received<T>) => void)[] = [];
    let closed = false;

    return {
      async send(value) {
        if (closed) throw new Error('Cannot send: the channel is closed');
        const receiver = receivers.shift();
        if (receiver) receiver({ kind: 'value', value });
        else if (values.length < capacity) values.push(value);
        else await new Promise<void>((sent) => senders.push({ value, sent }));
      },
      async receive() {
        if (values.length === 0)
          return closed ? { kind: 'closed' } : new Promise<Received<T>>((receive) => receivers.push(receive));
        const value = values.shift() as T;
        const sender = senders.shift();
        if (sender) {
          values.push(sender.value);
          sender.sent();
        }
        return { kind: 'value', value };
      },
      close() {
        closed = true;
        for (const receive of receivers.splice(0)) receive({ kind: 'closed' });
      },
    };
  },

  /**
   * Transfers money. Holds the locks of both accounts from the first read to the last write, and releases both however
   * it ends. If `from` has less than `amount`, fails with an Error that you create, and transfers nothing. Concurrent
   * transfers in any directions never block each other forever. A transfer from an account to itself changes nothing, and
   * need not check the balance.
   */
  async transfer(from: Account, to: Account, amount: number): Promise<void> {
    // stub: transfer money while you hold the locks of both accounts
    await holdingBoth(from, to, async () => {
      const balance = await from.read();
      if (balance < amount) throw new Error(`Cannot transfer ${amount}: account ${from.id} has ${balance}`);
      await from.write(balance - amount);
      await to.write((await to.read()) + amount);
    });
  },

  /** Returns the number of primes p with `from` <= p < `to`. A simple method is enough. */
  countPrimes(from: number, to: number): number {
    // stub: count the primes in a range
    let primes = 0;
    for (let number = from; number < to; number += 1) if (isPrime(number)) primes += 1;
    return primes;
  },

  /**
   * Like `countPrimes`, with workers: each number is checked by one worker. All workers run at the same time, on parts of about equal size.
   * This thread only waits, so other coroutines can run. You may await the started workers one by one.
   */
  async countPrimesOn(workers: Workers, from: number, to: number): Promise<number> {
    // stub: count the primes in a range with several workers
    const part = Math.ceil((to - from) / workers.count);
    const counts: Promise<number>[] = [];
    for (let start = from; start < to; start += part) counts.push(workers.run(start, Math.min(start + part, to)));
    return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0);
  },

  /**
   * Adds 1 to counter[0], `times` times, as if there were no other threads: reads it and writes the value plus 1. Uses only the
   * given array.
   */
  addUnsafely(counter: Int32Array, times: number): void {
    // stub: increment a shared counter without `Atomics`
    for (let time = 0; time < times; time += 1) counter[0] = (counter[0] ?? 0) + 1;
  },

  /** Like `addUnsafely`, but with `Atomics`: no count is lost, even if other threads call `Atomics.add` at the same time. */
  addSafely(counter: Int32Array, times: number): void {
    // stub: increment a shared counter with `Atomics`
    for (let time = 0; time < times; time += 1) Atomics.add(counter, 0, 1);
  },

  /**
   * Amdahl's law: how many times faster a job becomes with this number of workers, if the share `parallelShare` can run in
   * parallel.
   */
  speedUp(parallelShare: number, workers: number): number {
    // stub: calculate the speed-up with Amdahl’s law
    return 1 / (1 - parallelShare + parallelShare / workers);
  },
};

/** The time in milliseconds after which a long loop pauses. */
const longestHold = 10;

function once(act: () => void): Release {
  let done = false;
  return () => {
    if (done) return;
    done = true;
    act();
  };
}

/**
 * Holds the locks of both accounts while `act` runs. Always takes the lock of the lower id first, so two transfers
 * never block each other forever.
 */
async function holdingBoth(a: Account, b: Account, act: () => Promise<void>): Promise<void> {
  if (a.id === b.id) return a.lock.run(act);
  const [first, second] = a.id < b.id ? [a, b] : [b, a];
  return first.lock.run(() => second.lock.run(act));
}

function isPrime(number: number): boolean {
  if (number < 2) return false;
  for (let divisor = 2; divisor * divisor <= number; divisor += 1) if (number % divisor === 0) return false;
  return true;
}
