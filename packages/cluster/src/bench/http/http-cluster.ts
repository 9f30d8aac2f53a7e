/** A running cluster with Consul's HTTP API: ours or Consul. */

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
