/** Eventual consistency: each replica replies from its own data at once, and regularly sends all of it to the others. */
import type { Address } from '@weekend/protocol';
import type { Get, Key, Put, Reply } from './requests.ts';
import type { Version } from './version.ts';

export interface EventualState {
  /** The address of this replica. */
  me: Address;
  /** The other replicas, without this one. */
  peers: readonly Address[];
  /** The newest known version of each key, including tombstones (value null). */
  entries: Record<Key, Version>;
}

/** All versions that the sender knows. */
export interface Gossip {
  kind: 'Gossip';
  /** The newest version of each key that the sender knows. */
  entries: Record<Key, Version>;
}

export interface Eventual {
  State: EventualState;
  Message: Get | Put | Reply | Gossip;
  Timer: 'gossip';
  Durable: Record<string, never>;
}

/** The gossip interval in milliseconds. */
export const gossipInterval = 100;
