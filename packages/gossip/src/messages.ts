/** The messages between members (SWIM §3.1, §4.1). Any message can carry updates. */
import type { Address } from '@weekend/protocol';
import type { Coordinate } from './coordinates.ts';
import type { Status } from './status.ts';

export type Message = Command & { updates?: Update[] };

export type Command =
  | {
      kind: 'ping';
      /** Identifies this ping. The ack contains the same number. */
      sequence: number;
    }
  /** Acknowledges a ping with its `sequence`. */
  | {
      kind: 'ack';
      /** The number of the ping that this ack confirms. */
      sequence: number;
      coordinate?: Coordinate;
    }
  /** Asks the receiver to ping `target` and to forward its ack. */
  | {
      kind: 'indirect-ping';
      /** The number that the forwarded ack must contain. */
      sequence: number;
      /** The member to ping. */
      target: Address;
    }
  /** Carries only updates. */
  | { kind: 'gossip' }
  /** The full state of the sender. `reply`: the sender expects the receiver's state in return. */
  | { kind: 'push-pull'; members: MemberUpdate[]; time: number; reply: boolean }
  /** `leave` and `send-event` come from a client of this node, not from another member. */
  | { kind: 'leave' }
  | { kind: 'send-event'; name: string; payload: string };

export type Update = MemberUpdate | EventUpdate;

/** `from` reports that `member` has this status. */
export interface MemberUpdate {
  kind: Status;
  /** The member that this update is about. */
  member: Address;
  /** The incarnation of `member` to which the status applies. */
  incarnation: number;
  /** The member that first reported this status. */
  from: Address;
}

/** A user's event. `time` is the sender's Lamport clock, which grows with each event. */
export interface EventUpdate {
  kind: 'event';
  /** The sender's Lamport clock. */
  time: number;
  /** The name that the user gave the event. */
  name: string;
  /** The user's text. */
  payload: string;
}
