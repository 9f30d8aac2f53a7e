/** Reads each event stream once for all tabs, because a browser opens only six connections to a server. */
import { readEvents, type ServerEvent } from '../../server/http/read-events.ts';
import { StreamState } from '../../server/live/stream-state.ts';

export interface StreamRequest {
  kind: 'join' | 'leave';
  path: string;
  headers: [string, string][];
}

interface Stream {
  listeners: Set<MessagePort>;
  connection: AbortController;
  /** Undefined until the server has responded. */
  state?: StreamState;
}

const streams: Map<string, Stream> = new Map();
const opened: ServerEvent = { name: 'open', data: '' };

addEventListener('connect', (event) => {
  const [listener] = (event as MessageEvent).ports as [MessagePort];
  listener.onmessage = ({ data: request }: MessageEvent<StreamRequest>) =>
    request.kind === 'join' ? join(listener, request) : leave(listener, request);
});

function join(listener: MessagePort, request: StreamRequest): void {
  const { listeners, state } = streams.get(request.path) ?? connect(request);
  listeners.add(listener);
  if (!state) return;
  listener.postMessage(opened);
  for (const [name, data] of state.replay())
    listener.postMessage({ name, data: JSON.stringify(data) } satisfies ServerEvent);
}

function leave(listener: MessagePort, { path }: StreamRequest): void {
  const stream = streams.get(path);
  stream?.listeners.delete(listener);
  if (stream?.listeners.size !== 0) return;
  stream.connection.abort();
  streams.delete(path);
}

function connect(request: StreamRequest): Stream {
  const stream: Stream = { listeners: new Set(), connection: new AbortController() };
  streams.set(request.path, stream);
  void forward(request, stream);
  return stream;
}

async function forward({ path, headers }: StreamRequest, stream: Stream): Promise<void> {
  const send = (event: ServerEvent): void => {
    for (const listener of stream.listeners) listener.postMessage(event);
  };
  try {
    const response = await fetch(path, { headers, signal: stream.connection.signal });
    if (!response.ok) return;
    stream.state = new StreamState();
    send(opened);
    for await (const event of readEvents(response)) {
      stream.state.update(event.name, JSON.parse(event.data));
      send(event);
    }
  } catch {
    // The server has stopped, or the last listener has left.
  } finally {
    // After the error, each listener joins again.
    if (streams.get(path) === stream) streams.delete(path);
    send({ name: 'error', data: '' });
  }
}
