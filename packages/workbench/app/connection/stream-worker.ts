/** Reads each event stream once for all tabs, because a browser opens only six connections to a server. */
import { readEvents, type ServerEvent } from '../../server/http/read-events.ts';

export interface StreamRequest {
  kind: 'join' | 'leave';
  path: string;
  headers: [string, string][];
}

const streams = new Map<string, { tabs: Set<MessagePort>; connection: AbortController }>();

addEventListener('connect', (event) => {
  const [tab] = (event as MessageEvent).ports as [MessagePort];
  tab.onmessage = ({ data: request }: MessageEvent<StreamRequest>) => {
    const stream = streams.get(request.path) ?? { tabs: new Set(), connection: new AbortController() };
    streams.set(request.path, stream);
    if (request.kind === 'leave') {
      stream.tabs.delete(tab);
      if (stream.tabs.size === 0) stream.connection.abort();
      return;
    }
    // The new tab needs the current state, which the server sends only at the start of a connection.
    stream.connection.abort();
    stream.connection = new AbortController();
    void forward(request, stream.tabs.add(tab), stream.connection.signal);
  };
});

async function forward({ path, headers }: StreamRequest, tabs: Set<MessagePort>, signal: AbortSignal): Promise<void> {
  const send = (event: ServerEvent): void => {
    if (!signal.aborted) for (const tab of tabs) tab.postMessage(event);
  };
  try {
    const response = await fetch(path, { headers, signal });
    if (!response.ok) return;
    send({ name: 'open', data: '' });
    for await (const event of readEvents(response)) send(event);
  } catch {
    // The server has stopped, or `signal` was aborted.
  } finally {
    send({ name: 'error', data: '' });
  }
}
