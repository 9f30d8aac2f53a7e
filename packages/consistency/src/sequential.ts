/**
 * Sequential consistency: one replica numbers all writes, and every replica applies them in this order. Each replica serves reads
 * from its own copy.
 */
import type { Address } from '@weekend/protocol';
import type { Get, Key, Put, Reply, Value } from './requests.ts';

/** A client's write. `client` and `id` together are unique. */
export interface Write {
  /** The client that receives the reply. */
  client: Address;
  /** The id of the client's request. */
  id: number;
  /** The key to write. */
  key: Key;
  /** The new value. Null deletes the key. */
  value: Value;
  /** The replica that received the request and sends the reply. */
  replica: Address;
}

export interface SequentialState {
  /** The address of this replica. */
  me: Address;
  /** The other replicas, without this one. */
  peers: readonly Address[];
  /** The replica that numbers the writes. It is the same for all replicas. */
  sequencer: Address;
  /** This replica's copy of the data. A key that was never written is missing. */
  values: Record<Key, Value>;
  /** The number of the last write that this replica has applied, or 0 if it has applied none. */
  applied: number;
  /** Writes that arrived before a write with a lower number. */
  early: Ordered[];
  /** Sequencer only: all numbered writes, in order. */
  ordered: Write[];
}

/** Asks the sequencer to number a write. */
export interface Forward {
  kind: 'Forward';
  /** The write that needs a number. */
  write: Write;
}

/** A numbered write. The sequencer sends it to all replicas. Numbers start at 1. */
export interface Ordered {
  kind: 'Ordered';
  /** The position of this write in the sequencer's order. */
  number: number;
  /** The write that has this number. */
  write: Write;
}

export interface Sequential {
  State: SequentialState;
  Message: Get | Put | Reply | Forward | Ordered;
  Timer: never;
  Durable: Record<string, never>;
}
