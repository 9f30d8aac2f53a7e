/** Linearizable: all requests go through the primary, and a write is complete only when the backup has it. */
import type { Address } from '@weekend/protocol';
import type { Get, Key, Put, Refused, Reply, Value } from './requests.ts';

/** The current roles. An operator sends a new view when a replica has died. The dead replica never returns. */
export interface View {
  kind: 'View';
  /** The view with the higher number is newer. */
  number: number;
  /** The replica that serves all clients. */
  primary: Address;
  /** `null` if the primary has no backup. */
  backup: Address | null;
}

export interface PrimaryState {
  /** The address of this replica. */
  me: Address;
  /** The newest view that this replica has received. */
  view: View;
  /** This replica's copy of the data. A key that was never written is missing. */
  values: Record<Key, Value>;
  /** The number of writes that this replica has applied. */
  applied: number;
  /** Primary only: writes that the backup has not confirmed yet, in order. */
  pending: PendingWrite[];
  /** Backup only: writes that arrived before a write with a lower number. */
  early: Replicate[];
}

export interface PendingWrite {
  /** The number that the primary gave this write. */
  number: number;
  /** The client that receives the reply. */
  client: Address;
  /** The client's request. */
  put: Put;
}

/** A numbered write. The primary of `view` sends it to the backup. Numbers start at 1. */
export interface Replicate {
  kind: 'Replicate';
  /** The number of the view in which the primary sent this write. */
  view: number;
  /** The position of this write in the primary's order. */
  number: number;
  /** The key that was written. */
  key: Key;
  /** The new value. Null deletes the key. */
  value: Value;
}

/** Confirms all writes up to `number`. */
export interface Replicated {
  kind: 'Replicated';
  /** The number of the view in which the backup sent this confirmation. */
  view: number;
  /** The backup has applied all writes up to and including this number. */
  number: number;
}

export interface PrimaryBackup {
  State: PrimaryState;
  Message: Get | Put | Reply | Refused | View | Replicate | Replicated;
  Timer: never;
  Durable: Record<string, never>;
}
