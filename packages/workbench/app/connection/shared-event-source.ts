/** The part of `EventSource` that `pages/server.ts` uses. It receives its events from the worker that all tabs share. */
import type { ServerEvent } from '../../server/http/read-events.ts';
import { keyHeaders } from './key.ts';
import type { StreamRequest } from './stream-worker.ts';

const retryMs = 1000;

export class SharedEventSource extends EventTarget {
  static readonly OPEN: number = 1;
  readyState = 0;
  readonly #path: string;
  readonly #port: MessagePort = new SharedWorker(new URL('./stream-worker.ts', import.meta.url), { type: 'module' })
    .port;
  readonly #closed: AbortController = new AbortController();
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(path: string) {
    super();
    this.#path = path;
    this.#port.onmessage = ({ data }: MessageEvent<ServerEvent>) => this.#receive(data);
    // The worker does not notice that a tab closes. The Back button can show the page again.
    addEventListener('pagehide', () => this.#send('leave'), { signal: this.#closed.signal });
    addEventListener('pageshow', ({ persisted }) => persisted && this.#send('join'), { signal: this.#closed.signal });
    this.#send('join');
  }

  close(): void {
    clearTimeout(this.#retry);
    this.#closed.abort();
    this.#port.onmessage = null;
    this.#send('leave');
  }

  #receive({ name, data }: ServerEvent): void {
    clearTimeout(this.#retry);
    this.readyState = name === 'error' ? 0 : SharedEventSource.OPEN;
    if (name === 'error') this.#retry = setTimeout(() => this.#send('join'), retryMs);
    this.dispatchEvent(new MessageEvent(name, { data }));
  }

  #send(kind: StreamRequest['kind']): void {
    this.#port.postMessage({ kind, path: this.#path, headers: keyHeaders() } satisfies StreamRequest);
  }
}
