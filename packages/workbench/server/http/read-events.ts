/** Reads server-sent events in the form that our servers write: one line for the name, and one for the data. */

export interface ServerEvent {
  name: string;
  data: string;
}

export async function* readEvents({ body }: Response): AsyncGenerator<ServerEvent> {
  // Safari cannot iterate over a stream.
  const reader = (body as ReadableStream<Uint8Array>).getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const events = (text + decoder.decode(chunk.value, { stream: true })).split('\n\n');
    text = events.pop() as string;
    for (const event of events) {
      const [, name, data] = /(?:^|\n)event: ([^\n]+)\ndata: ([^\n]+)/.exec(event) ?? [];
      if (name && data) yield { name, data };
    }
  }
}
