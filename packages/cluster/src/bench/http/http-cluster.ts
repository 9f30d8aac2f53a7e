/** A running cluster with Consul's HTTP API: ours or Consul. */
import type { Rate } from '../load.ts';

export interface HttpCluster {
  name: string;
  /** Waits until the nodes agree on a leader. Returns all nodes, the leader first. */
  nodes(): Promise<[HttpNode, ...HttpNode[]]>;
  /** Returns the term of the leader. Each election raises it. */
  term(): Promise<number>;
  down(): Promise<void>;
}

export interface HttpNode {
  /** The HTTP port on 127.0.0.1. */
  port: number;
  pid: number;
}

export interface HttpRate extends Rate {
  /** The processor time of all nodes together. */
  microsPerRequest: number;
}
