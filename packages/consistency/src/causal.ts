/**
 * Causal consistency: a replica sends each write to all others, with a vector clock that shows which writes it depends on. The
 * others apply those writes first.
 */
import type { Address } from '@weekend/protocol';
import type { VectorClock } from './clock.ts';
import type { Key, SessionGet, SessionPut, SessionReply } from './requests.ts';
import type { Version } from './version.ts';

export interface CausalState {
  /** The address of this replica. */
  me: Address;
  /** The other replicas, without this one. */
  peers: readonly Address[];
  /** The newest version of each key that this replica has applied. */
  entries: Record<Key, Version>;
  /** The number of writes by each replica that this replica has applied, including its own. */
  applied: VectorClock;
  /** Updates that arrived before one of their dependencies. */
  early: Update[];
  /** Requests of clients that have already seen a write which this replica has not applied yet. They must wait. */
  waiting: {
    /** The client that receives the reply. */
    client: Address;
    /** The read or write that waits. */
    request: SessionGet | SessionPut;
  }[];
}

/** A write that the replica `version.writer` sends to all others. */
export interface Update {
  kind: 'Update';
  /** The key that was written. */
  key: Key;
  /** The new version of the key. */
  version: Version;
  /** The number of writes by each replica that the writer had applied, including this write. */
  clock: VectorClock;
}

export interface Causal {
  State: CausalState;
  Message: SessionGet | SessionPut | SessionReply | Update;
  Timer: never;
  Durable: Record<string, never>;
}
