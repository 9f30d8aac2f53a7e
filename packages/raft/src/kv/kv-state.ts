/**
 * The state of the key-value stage. `machine` is the replicated state machine: it depends only on the applied log, so it is equal
 * on all nodes that have applied the same entries. The other fields belong to one node.
 */
import type { Address, Millis } from '@weekend/protocol';
import type { Index, Term } from '../term-and-index.ts';
import type { Answer, Pair, Read, RequestId } from './client-messages.ts';

export interface KvState {
  /** The replicated data. It is equal on all nodes that have applied the same entries. */
  machine: StateMachine;
  /** Leader only: clients that wait for an entry to be applied, in the order of the log. */
  writes: WaitingWrite[];
  /** Leader only: waiting reads in the order of arrival. */
  reads: WaitingRead[];
  /** The latest round of ConfirmLeader. */
  round: number;
  /** When this round began. */
  roundBegan: Millis;
  /** The nodes that have confirmed this round. */
  confirmedBy: Address[];
  /** The latest round that a majority has confirmed. */
  confirmed: number;
  /** The time until which the leader can serve default reads without asking the others, by its own clock. */
  leaseUntil: Millis;
}

export interface StateMachine {
  /** All keys, sorted. */
  pairs: Pair[];
  /** The index of the last entry that changed a key. */
  changedAt: Index;
  /**
   * Deleted keys with the index of the deletion, sorted. Because of them, the index in the reply to a `list` request
   * never decreases.
   */
  graves: Tombstone[];
  /** The highest index of the tombstones that were removed to save memory. */
  graveless: Index;
  /** The last write of each session and its result, sorted by name, so that no write is applied twice (§8). */
  sessions: Session[];
}

export interface Tombstone {
  /** The key that was deleted. */
  key: string;
  /** The index of the entry that deleted it. */
  index: Index;
}

export interface Session {
  /** The session's name. */
  key: string;
  /** The number of the session's last applied write. */
  seq: number;
  /** The result of that write, for a client that repeats it. */
  answer: Answer;
  /**
   * The index of the last entry that used the session. If there are too many sessions, those with the lowest index are
   * removed first.
   */
  usedAt: Index;
}

export interface WaitingWrite {
  /** The index of the write's entry in the log. */
  index: Index;
  /** The term in which the leader appended the entry. */
  term: Term;
  /** The client that waits for the reply. */
  from: Address;
  /** The id of the client's request. */
  id: RequestId;
}

export interface WaitingRead {
  /** The client that waits for the reply. */
  from: Address;
  /** The id of the client's request. */
  id: RequestId;
  /** What the client wants to read. */
  read: Read;
  /** The round of ConfirmLeader that a majority must confirm before the node replies. */
  round: number;
  /** The entry up to which the node must apply the log before it replies. */
  readIndex: Index;
}

export const emptyMachine = (): StateMachine => ({ pairs: [], changedAt: 0, graves: [], graveless: 0, sessions: [] });

export const emptyKv = (): KvState => ({
  machine: emptyMachine(),
  writes: [],
  reads: [],
  round: 0,
  roundBegan: 0,
  confirmedBy: [],
  confirmed: 0,
  leaseUntil: 0,
});
