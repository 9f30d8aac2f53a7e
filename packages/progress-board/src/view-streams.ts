/** Sends a view to the mentor's open pages as server-sent events, and again after each change. */
import type { Context } from 'hono';
import { streamSSE } from 'hono/streaming';

export class ViewStreams {
  readonly #view: () => unknown;
  readonly #minIntervalMs: number;
  /** The functions that wake the open streams. */
  readonly #streams = new Set<() => void>();

  /** `minIntervalMs` limits the work of the board and of the page, however often the laptops report. */
  constructor(view: () => unknown, minIntervalMs: number) {
    this.#view = view;
    this.#minIntervalMs = minIntervalMs;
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
        await Promise.all([changed.promise, stream.sleep(this.#minIntervalMs)]);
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
