/** Reads the `/events` of each node and forwards them while a page shows the cluster. */
import { setTimeout } from 'node:timers/promises';
import type { NodeState } from '../http-types.ts';

/** The time until the connection to a node is retried, in milliseconds. */
const again = 250;

export class Relay {
  readonly #heard: (id: string, state: NodeState) => void;
  readonly #streams = new Map<string, AbortController>();

  constructor(received: (id: string, state: NodeState) => void) {
    this.#heard = received;
  }

  /** Connects to these nodes and disconnects from all others. */
  follow(nodes: readonly { id: string; url: string }[]): void {
    const expected = new Set(nodes.map(({ id, url }) => `${id} ${url}`));
    for (const [key, stream] of this.#streams)
      if (!expected.has(key)) {
        stream.abort();
        this.#streams.delete(key);
      }
    for (const { id, url } of nodes) {
      const key = `${id} ${url}`;
      if (this.#streams.has(key)) continue;
      const stream = new AbortController();
      this.#streams.set(key, stream);
      void this.#listen(id, url, stream.signal);
    }
  }

  close(): void {
    this.follow([]);
  }

  async #listen(id: string, url: string, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        const answer = await fetch(`${url}/events`, { signal });
        for await (const state of statesIn(answer.body as ReadableStream<Uint8Array>)) this.#heard(id, state);
      } catch {
        // Ignores the error: the node is stopped or starting, or `signal` was aborted.
      }
      await setTimeout(again, undefined, { signal, ref: false }).catch(() => {});
    }
  }
}

async function* statesIn(body: ReadableStream<Uint8Array>): AsyncGenerator<NodeState> {
  const decoder = new TextDecoder();
  let text = '';
  for await (const bytes of body) {
    text += decoder.decode(bytes, { stream: true });
    const events = text.split('\n\n');
    text = events.pop() as string;
    for (const event of events) {
      const data = /^event: state\ndata: (.*)$/m.exec(event)?.[1];
      if (data !== undefined) yield JSON.parse(data) as NodeState;
    }
  }
}
