/** Reads the `/events` of each node and forwards them while a page shows the cluster. */
import { setTimeout } from 'node:timers/promises';
import { readEvents } from '../http/read-events.ts';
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
        for await (const { name, data } of readEvents(answer)) if (name === 'state') this.#heard(id, JSON.parse(data));
      } catch {
        // Ignores the error: the node is stopped or starting, or `signal` was aborted.
      }
      await setTimeout(again, undefined, { signal, ref: false }).catch(() => {});
    }
  }
}
