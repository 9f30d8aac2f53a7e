/**
 * Sends server-sent events to all connected pages. Disconnects pages that do not read them; their browsers reconnect
 * automatically.
 */
import { type NamedEvent, StreamState } from '../live/stream-state.ts';

const maxUnreadBytes = 1024 * 1024;
const heartbeatMs = 15_000;

type Reader = ReadableStreamDefaultController<Uint8Array>;

export class EventHub {
  readonly #readers = new Set<Reader>();
  readonly #state: StreamState = new StreamState();
  readonly #encoder = new TextEncoder();
  readonly #heartbeat = setInterval(() => this.#write(': still here\n\n'), heartbeatMs).unref();
  readonly #onCount: (readers: number) => void;

  /** `onCount` is called with the number of connected pages whenever it changes. */
  constructor(onCount: (readers: number) => void = () => {}) {
    this.#onCount = onCount;
  }

  /** Connects a page, and sends it the current state. `latest` is a part of the state that the caller has just read. */
  open(latest?: NamedEvent): Response {
    if (latest) this.#state.update(...latest);
    let own: Reader | undefined;
    const stream = new ReadableStream<Uint8Array>(
      {
        start: (reader) => {
          own = reader;
          this.#readers.add(reader);
          reader.enqueue(this.#encoder.encode(': welcome\n\n'));
          for (const [name, data] of this.#state.replay()) reader.enqueue(this.#encoder.encode(event(name, data)));
        },
        cancel: () => {
          if (own) this.#forget(own);
        },
      },
      new ByteLengthQueuingStrategy({ highWaterMark: maxUnreadBytes }),
    );
    this.#onCount(this.#readers.size);
    return new Response(stream, { headers: { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' } });
  }

  tell(name: string, data: unknown): void {
    this.#state.update(name, data);
    this.#write(event(name, data));
  }

  close(): void {
    clearInterval(this.#heartbeat);
    for (const reader of this.#readers) this.#disconnect(reader);
  }

  #write(text: string): void {
    const bytes = this.#encoder.encode(text);
    for (const reader of this.#readers) {
      if ((reader.desiredSize ?? 0) >= bytes.length) reader.enqueue(bytes);
      else this.#disconnect(reader);
    }
  }

  #disconnect(reader: Reader): void {
    this.#forget(reader);
    reader.close();
  }

  #forget(reader: Reader): void {
    if (this.#readers.delete(reader)) this.#onCount(this.#readers.size);
  }
}

const event = (name: string, data: unknown): string => `event: ${name}\ndata: ${JSON.stringify(data)}\n\n`;
