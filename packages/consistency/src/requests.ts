/** Requests of clients, and the replies. Each key is an independent register. */
import type { VectorClock } from './clock.ts';

export type Key = string;

/** `null` if the key does not exist or was deleted. */
export type Value = string | null;

export interface Get {
  kind: 'Get';
  /** Chosen by the client. The reply contains the same id. */
  id: number;
  /** The key to read. */
  key: Key;
}

/** Writing `null` deletes the key. */
export interface Put {
  kind: 'Put';
  /** Chosen by the client. The reply contains the same id. */
  id: number;
  /** The key to write. */
  key: Key;
  /** The new value. Null deletes the key. */
  value: Value;
}

/** The reply to Get and Put. For a Put, `value` is null. */
export interface Reply {
  kind: 'Reply';
  /** The id of the request. */
  id: number;
  /** The value that was read. Null if the key has no value, and for a Put. */
  value: Value;
}

/** The replica does not serve this request, and did nothing. */
export interface Refused {
  kind: 'Refused';
  /** The id of the refused request. */
  id: number;
}

/** A request of a client that can move between replicas. It contains what the client has seen. */
export interface SessionGet extends Get {
  /** The client has seen all writes up to this clock. */
  after: VectorClock;
}

export interface SessionPut extends Put {
  /** The client has seen all writes up to this clock. */
  after: VectorClock;
}

export interface SessionReply extends Reply {
  /** The writes that the client has seen, for its next request. */
  after: VectorClock;
}
