/** Long calculations that pause often, because Node.js handles Ctrl-C only between two turns of the event loop. */
import { setImmediate } from 'node:timers/promises';

/** A calculation that yields wherever it can pause. */
export type Pausable<Result> = Generator<void, Result, void>;

export function* mapWithPauses<Item, Result>(
  items: readonly Item[],
  task: (item: Item, index: number) => Result,
): Pausable<Result[]> {
  const results: Result[] = [];
  for (const [i, item] of items.entries()) {
    results.push(task(item, i));
    yield;
  }
  return results;
}

/** Returns the result. Throws at the next pause if the signal aborts. */
export async function runWithPauses<Result>(calculation: Pausable<Result>, signal: AbortSignal): Promise<Result> {
  for (;;) {
    const step = calculation.next();
    if (step.done) return step.value;
    await setImmediate();
    signal.throwIfAborted();
  }
}

export function runWithoutPauses<Result>(calculation: Pausable<Result>): Result {
  for (;;) {
    const step = calculation.next();
    if (step.done) return step.value;
  }
}
