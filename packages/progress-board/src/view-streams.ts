/** Sends a view to the mentor's open pages as server-sent events, and again after each change. */
import type { Context } from 'hono';
import { streamSSE } from 'hono/streaming';

/** Limits the board's work, however often the laptops report. */
const minIntervalMs = 100;

export class ViewStreams {
  readonly #view: () => unknown;
  /** The functions that wake the open streams. */
  readonly #streams = new Set<() => void>();

  constructor(view: () => unknown) {
    this.#view = view;
  }

  open(c: Context): Response {
    return streamSSE(c, async (stream) => {
      let changed = Promise.withResolvers<void>();
      const wake = (): void => changed.resolve();
      this.#streams.add(wake);
      stream.onAbort(() => {
        this.#streams.delete(wake);
        wake();
      });
      while (this.#streams.has(wake)) {
        changed = Promise.withResolvers();
        await stream.writeSSE({ data: JSON.stringify(this.#view()) });
        await Promise.all([changed.promise, stream.sleep(minIntervalMs)]);
      }
    });
  }

  update(): void {
    for (const wake of this.#streams) wake();
  }

  end(): void {
    this.update();
    this.#streams.clear();
  }
}
