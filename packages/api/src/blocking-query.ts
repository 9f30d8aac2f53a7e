/** Implements Consul's blocking queries: `?index=N&wait=10s`. */
import type { ServerResponse } from 'node:http';
import { onClientDone } from '@weekend/process';

interface Query<T> {
  read(): T | Promise<T>;
  /** Returns whether the client does not have this result yet. */
  isNew(result: T): boolean;
  /** Resolves when the result may have changed, or when `signal` is aborted. */
  change(signal: AbortSignal): Promise<void>;
}

/** Reads until the result is new, `wait` milliseconds have passed, or the client has closed its side of the connection. Returns the last result. */
export async function blockingQuery<T>(outgoing: ServerResponse, wait: number, query: Query<T>): Promise<T> {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), wait);
  onClientDone(outgoing, () => abort.abort());
  // A function of its own, so that a waiting query does not keep its last result in memory.
  async function readIfDone(): Promise<[T] | undefined> {
    const result = await query.read();
    return query.isNew(result) || abort.signal.aborted ? [result] : undefined;
  }
  try {
    for (;;) {
      // Starts the watch before reading, so that no change is missed.
      const change = query.change(abort.signal);
      const done = await readIfDone();
      if (done) return done[0];
      await change;
    }
  } finally {
    clearTimeout(timer);
    abort.abort();
  }
}

const pollInterval = 200;

/** Waits for the next check of data that does not report its changes. */
export const nextPoll = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, pollInterval));
