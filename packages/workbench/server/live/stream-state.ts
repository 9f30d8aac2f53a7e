/**
 * The rule for all streams: a new listener gets the current state, and the other listeners notice nothing. The server and the
 * worker that the tabs share both keep this state. Grades are not part of it: a page loads them in its language when it connects.
 */
import type { ClusterEvent, ClusterView, LoadSample } from '../http-types.ts';

export type NamedEvent = readonly [name: string, data: unknown];

export class StreamState {
  #code: unknown;
  #cluster: ClusterView | null | undefined;
  #samples: readonly LoadSample[] = [];
  /** The events of the newest scenario. */
  #scenario: ClusterEvent[] = [];

  update(name: string, data: unknown): void {
    if (name === 'code') this.#code = data;
    else if (name !== 'grade') this.#updateCluster(data as ClusterEvent);
  }

  /** Returns the events that give a new listener the current state. */
  replay(): NamedEvent[] {
    if (this.#code) return [['code', this.#code]];
    if (this.#cluster === undefined) return [];
    const samples = this.#samples.map((sample): ClusterEvent => ({ kind: 'load', sample }));
    const events: ClusterEvent[] = [{ kind: 'cluster', cluster: this.#cluster }, ...samples, ...this.#scenario];
    return events.map((event) => [event.kind, event]);
  }

  #updateCluster(event: ClusterEvent): void {
    switch (event.kind) {
      case 'cluster':
        this.#cluster = event.cluster;
        if (!event.cluster) this.#samples = [];
        break;
      case 'node':
        this.#cluster &&= {
          ...this.#cluster,
          nodes: this.#cluster.nodes.map((node) => (node.id === event.id ? { ...node, state: event.state } : node)),
        };
        break;
      case 'load':
        this.#samples = addSample(this.#samples, event.sample);
        break;
      case 'playing':
        this.#scenario = [event];
        break;
      case 'line':
      case 'verdict':
        if (this.#scenario.length > 0 && this.#scenario.at(-1)?.kind !== 'verdict') this.#scenario.push(event);
        break;
      default:
        event satisfies never;
    }
  }
}

/** The maximum number of samples in the charts, enough for one minute. */
const maxSamples = 240;

/** Returns the samples to show after `sample`. Clients that start again begin a new chart. */
export function addSample(samples: readonly LoadSample[], sample: LoadSample): LoadSample[] {
  const isNew = sample.at < (samples.at(-1)?.at ?? 0);
  return [...(isNew ? [] : samples), sample].slice(-maxSamples);
}
