/** Shared parts of unusual solutions, correct and wrong ones. */
import type { Account, Mutex, Release } from '@weekend/concurrency';

/** Returns a function that runs `act` at the first call only. */
export const callOnce = (act: () => void): Release => {
  let done = false;
  return () => {
    if (done) return;
    done = true;
    act();
  };
};

/** Implements `run` with `acquire`. */
export const running =
  (acquire: Mutex['acquire']): Mutex['run'] =>
  async (critical) => {
    const release = await acquire();
    try {
      return await critical();
    } finally {
      release();
    }
  };

/** The functions that wait for a lock, and whether it is taken. */
export interface WaitingQueue {
  waiting: (() => void)[];
  held: boolean;
}

/** Creates a lock. Each release calls `isGivenBack`, which wakes the next waiting function or frees the lock. */
export function createLock(isGivenBack: (line: WaitingQueue) => void): Mutex {
  const line: WaitingQueue = { waiting: [], held: false };
  const acquire = async () => {
    if (line.held) await new Promise<void>((turn) => line.waiting.push(turn));
    line.held = true;
    return callOnce(() => isGivenBack(line));
  };
  return { acquire, run: running(acquire) };
}

/** A condition variable: functions wait for a change. A woken function must check its condition again. */
export interface Notification {
  wait(): Promise<void>;
  ringOne(): void;
  ringAll(): void;
}

export const createNotification = (): Notification => {
  let waiting: (() => void)[] = [];
  return {
    wait: () => new Promise((wake) => waiting.push(wake)),
    ringOne: () => waiting.shift()?.(),
    ringAll() {
      const woken = waiting;
      waiting = [];
      for (const wake of woken) wake();
    },
  };
};

/** Runs `act` while it holds both locks, taken in this order. Takes only one lock if both accounts are the same. */
export const holding = (first: Account, second: Account, act: () => Promise<void>): Promise<void> =>
  first.lock.run(() => (second === first ? act() : second.lock.run(act)));

/** Transfers the money. The caller holds the locks. */
export async function move(from: Account, to: Account, amount: number): Promise<void> {
  const balance = await from.read();
  if (balance < amount) throw new Error(`Cannot transfer ${amount}: account ${from.id} has ${balance}`);
  await from.write(balance - amount);
  await to.write((await to.read()) + amount);
}

/** A queue in a ring that doubles when it is full. If the ring has wrapped, it copies the second part to the wrong place. */
export function createFaultyRing<T>(): { push(item: T): void; shift(): T | undefined } {
  let slots = new Array<T | undefined>(16);
  let first = 0;
  let count = 0;
  function grow(): void {
    const larger = new Array<T | undefined>(2 * slots.length);
    for (let at = first; at < slots.length; at += 1) larger[at - first] = slots[at];
    for (let at = 0; at < first; at += 1) larger[first + at] = slots[at];
    slots = larger;
    first = 0;
  }
  return {
    push(item) {
      if (count === slots.length) grow();
      slots[(first + count) % slots.length] = item;
      count += 1;
    },
    shift() {
      if (count === 0) return undefined;
      const item = slots[first];
      first = (first + 1) % slots.length;
      count -= 1;
      return item;
    },
  };
}
