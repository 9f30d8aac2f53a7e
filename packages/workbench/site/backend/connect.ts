/** Redirects the pages' requests for `/api` and their event stream to the backend in this page. */
import { events, routes } from './routes.ts';

export function connectBackend(): void {
  const fetchFile = fetch;
  const fetchLocally: typeof fetch = async (input, init) =>
    typeof input === 'string' && input.startsWith('/api/') ? routes.request(input, init) : fetchFile(input, init);
  Object.assign(globalThis, { fetch: fetchLocally, EventSource: LocalEventSource });
}

/** The part of `EventSource` that `app/pages/server.ts` uses. It is always connected. */
class LocalEventSource {
  static readonly OPEN: number = 1;
  readonly readyState: number = LocalEventSource.OPEN;
  readonly addEventListener: EventTarget['addEventListener'] = events.addEventListener.bind(events);

  close(): void {}
}
