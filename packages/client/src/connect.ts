/** A client of the key-value store for programs. It finds the leader, retries requests, and applies each write exactly once. */
import type { Pair as RaftPair, ReadMode, Write } from '@weekend/raft';
import { urlOf } from './connection.ts';
import { ConnectionPool } from './connection-pool.ts';
import { RequestFailed } from './errors.ts';
import { RetryingClient, type WriteResult } from './retrying-client.ts';

export interface ClientOptions {
  /** `host:port` of the nodes' HTTP servers. List all nodes, because one of them can be down. */
  nodes: readonly string[];
  /** Milliseconds until a request fails without a response. Default: 10,000. */
  timeout?: number;
}

export interface Pair {
  key: string;
  value: Buffer;
  flags: number;
  createIndex: number;
  modifyIndex: number;
}

export interface ReadOptions {
  /** `default` (from the leader), `consistent` (confirmed by a majority) or `stale` (from any node). */
  mode?: ReadMode;
}

export interface Client {
  /** Writes a value and returns the log index of the write. */
  put(key: string, value: string | Uint8Array, options?: { flags?: number }): Promise<number>;
  /**
   * Writes a value only if the key was last modified at `index`. With 0, writes only if the key does not exist. Returns whether the
   * value was written.
   */
  cas(key: string, value: string | Uint8Array, index: number, options?: { flags?: number }): Promise<boolean>;
  get(key: string, options?: ReadOptions): Promise<Pair | undefined>;
  /** Returns all keys that start with `prefix`, in order. */
  list(prefix: string, options?: ReadOptions): Promise<Pair[]>;
  /** Deletes a key. With `cas`, deletes it only if it was last modified at this index. Returns false if it was modified later. */
  delete(key: string, options?: { cas?: number }): Promise<boolean>;
  /** Deletes all keys that start with `prefix`. */
  deleteTree(prefix: string): Promise<void>;
  /** Closes all connections. Requests without a response fail. */
  close(): void;
}

/**
 * Connects to the cluster. Resolves when a node was reached. Requests fail with `RequestFailed` (nothing was written,
 * and nothing will be) or, for writes, with `WriteOutcomeUnknown`.
 */
export async function connect({ nodes, timeout = 10_000 }: ClientOptions): Promise<Client> {
  if (nodes.length === 0) throw new TypeError('Cannot connect: no nodes are given. Expected at least one');
  for (const node of nodes) urlOf(node);
  const connectionPool = new ConnectionPool({
    nodes,
    onReply: (reply) => client.onReply(reply),
    onRefused: (id, reason) => client.onRefused(id, reason),
    onLost: (connection) => client.onLost(connection),
    onLeader: (leader) => client.onLeader(leader),
  });
  const client = new RetryingClient(connectionPool);
  const close = () => {
    client.close();
    connectionPool.close();
  };
  await waitForFirstNode(connectionPool, timeout).catch((error) => {
    close();
    throw error;
  });
  const write = (write: Write): Promise<WriteResult> => client.write(write, timeout);

  return {
    async put(key, value, { flags = 0 } = {}) {
      return (await write({ kind: 'put', key, value: textOf(value), flags })).index;
    },
    async cas(key, value, cas, { flags = 0 } = {}) {
      return (await write({ kind: 'put', key, value: textOf(value), flags, cas })).done;
    },
    async get(key, { mode = 'default' } = {}) {
      const [pair] = (await client.read({ kind: 'get', key, mode }, timeout)).pairs;
      return pair && pairOf(pair);
    },
    async list(prefix, { mode = 'default' } = {}) {
      return (await client.read({ kind: 'list', prefix, mode }, timeout)).pairs.map(pairOf);
    },
    async delete(key, options = {}) {
      return (await write({ kind: 'delete', key, ...options })).done;
    },
    async deleteTree(prefix) {
      await write({ kind: 'delete-tree', prefix });
    },
    close,
  };
}

function waitForFirstNode(connectionPool: ConnectionPool, timeout: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      const message = `Cannot connect: no node was reached within ${timeout} ms (${connectionPool.unreachableNodes})`;
      reject(new RequestFailed(message));
    }, timeout);
    void connectionPool.opened.then(resolve).finally(() => clearTimeout(timer));
  });
}

/** Converts a value to the form in which the cluster stores it: a text with one character per byte (Latin-1). */
const textOf = (value: string | Uint8Array): string => Buffer.from(value as Uint8Array).toString('latin1');

const pairOf = ({ value, ...rest }: RaftPair): Pair => ({ ...rest, value: Buffer.from(value, 'latin1') });
