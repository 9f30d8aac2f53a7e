/** Waits for a condition by checking it repeatedly. */
import { setTimeout as pause } from 'node:timers/promises';

export interface WaitOptions {
  /** The maximum time and the time between two checks, in milliseconds. */
  within: number;
  every: number;
  /** If aborted, `waitUntil` throws. */
  signal?: AbortSignal | undefined;
}

/** Returns the first result that is not `undefined`, or `undefined` after the maximum time. Checks at least once. */
export async function waitUntil<T>(look: () => Promise<T | undefined>, patience: WaitOptions): Promise<T | undefined> {
  const end = performance.now() + patience.within;
  for (;;) {
    patience.signal?.throwIfAborted();
    const seen = await look();
    if (seen !== undefined || performance.now() >= end) return seen;
    await pause(patience.every, undefined, { signal: patience.signal });
  }
}

/** A signal that is never aborted, for callers that cannot be interrupted. */
export const neverAborted = new AbortController().signal;
