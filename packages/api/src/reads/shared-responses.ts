/** Sends the results of shared reads: encodes each once, starts few responses at a time, and limits the bytes that wait for clients. */
import { tooBusy } from '../http-error.ts';
import { maxBytesInProgress, maxUnsentBytes, maxUnsentMemory, slowReaderTimeout, smallSize } from '../limits.ts';
import { WorkQueue } from './work-queue.ts';

export class SharedResponses {
  readonly #queue = new WorkQueue(slowReaderTimeout);
  readonly #encoded = new WeakMap<object, Map<string, unknown>>();
  /** The bodies that are not sent completely, and the number of their receivers. */
  readonly #receivers = new Map<Buffer, number>();
  #unsentBytes = 0;
  #memory = 0;

  /** Calls `encode` once for each result and format. */
  encodeOnce<T>(result: object, format: string, encode: () => T): T {
    const formats = this.#encoded.get(result) ?? new Map<string, unknown>();
    if (!formats.has(format)) this.#encoded.set(result, formats.set(format, encode()));
    return formats.get(format) as T;
  }

  /**
   * Calls `write` when it is this response's turn, and not before `previous` has resolved. `write` resolves when the client has
   * received the body or is disconnected. Throws at once if too much is waiting.
   */
  send(given: Buffer, write: (body: Buffer) => Promise<unknown>, previous?: Promise<unknown>): Promise<void> {
    // Compares each body once, although it can have hundreds of receivers.
    const body =
      given.length < maxBytesInProgress ? given : this.encodeOnce(given, 'equal', () => this.#findEqual(given));
    const memory = this.#receivers.has(body) ? 0 : body.length;
    const isFull = this.#unsentBytes + body.length > maxUnsentBytes || this.#memory + memory > maxUnsentMemory;
    if (isFull && body.length >= smallSize) throw tooBusy();
    this.#count(body, 1);
    return Promise.resolve(previous)
      .then(() => this.inTurn(Math.min(body.length, maxBytesInProgress), () => write(body)))
      .finally(() => this.#count(body, -1));
  }

  /** Calls `write` when the queue has room for `size` bytes, and waits for its result without keeping the room. */
  async inTurn(size: number, write: () => Promise<unknown>): Promise<void> {
    const { written } = await this.#queue.run({}, size, async () => ({ written: write() }));
    await written;
  }

  /** Returns an equal body of an earlier read, if there is one. Slow clients that read the same keys then share their memory. */
  #findEqual(body: Buffer): Buffer {
    return [...this.#receivers.keys()].find((other) => other.length === body.length && other.equals(body)) ?? body;
  }

  #count(body: Buffer, change: 1 | -1): void {
    const before = this.#receivers.get(body) ?? 0;
    if (before + change === 0) this.#receivers.delete(body);
    else this.#receivers.set(body, before + change);
    this.#unsentBytes += change * body.length;
    if (before === 0 || before + change === 0) this.#memory += change * body.length;
  }
}
