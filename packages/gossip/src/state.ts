/** The state of a member. It is lost when the process ends; after a restart, the other members send it again. */
import type { Address, Millis } from '@weekend/protocol';
import type { CoordinateState } from './coordinates.ts';
import type { EventUpdate, Message, Update } from './messages.ts';
import type { Status } from './status.ts';

export interface Member {
  /** What this node believes about the member. */
  status: Status;
  /** How many times the member has refuted a suspicion. Only the member itself increases this number. */
  incarnation: number;
  /** The members that reported this suspect as not answering. Empty unless `status` is `suspect`. */
  accusers: Address[];
  /** When this node first received the suspicion. */
  suspectedAt?: Millis;
}

/** A ping that this node sent for another member. */
export interface Relay {
  /** The sequence number of this node's ping. */
  sequence: number;
  /** The member that asked for the ping, and that receives the forwarded ack. */
  requester: Address;
  /** The sequence number in the requester's indirect ping. */
  requesterSequence: number;
}

export interface State {
  /** The address of this member. */
  me: Address;
  /** The addresses of the members that this node contacts to join the cluster. */
  seeds: Address[];
  /** All members that this node knows, including itself. */
  members: Record<Address, Member>;
  /** The last sequence number that this node used. */
  sequence: number;
  /** The probe of this period, until its ack arrives. */
  probe: {
    /** The member that is probed. */
    target: Address;
    /** The sequence number of the ping. */
    sequence: number;
  } | null;
  /** The members that are not probed yet in this round, the next one first. */
  probeOrder: Address[];
  /** The pings that this node sent for other members, until their acks arrive. */
  relays: Relay[];
  /** Updates to send with other messages, and how often each was sent. */
  outgoing: {
    /** The update to send. */
    update: Update;
    /** The number of messages that have carried it. */
    sent: number;
  }[];
  /**
   * Lifeguard's health score of this node. 0 is healthy. With a score of `n`, the node waits `n + 1` times as long for
   * acks.
   */
  healthScore: number;
  /** The Lamport clock of events. */
  time: number;
  /** The events that this node has received, each once. */
  events: EventUpdate[];
  /** The data of stage 10. Null if the node runs without stage 10. */
  coordinates: CoordinateState | null;
  /** The pings whose round-trip time stage 10 measures, and when this node sent them. */
  pingsSentAt: { to: Address; sequence: number; at: Millis }[];
}

/** The types of the protocol: its state, messages, timers and saved data. */
export interface Gossip {
  /** What a member keeps in memory. */
  State: State;
  Message: Message;
  Timer: 'probe' | 'probe-timeout' | 'push-pull' | `suspicion ${Address}`;
  Durable: object;
}

/** Returns the state of a member that knows no other member yet. */
export const initialState = (
  me: Address,
  seeds: readonly Address[] = [],
  coordinates: CoordinateState | null = null,
): State => ({
  me,
  seeds: [...seeds],
  members: { [me]: { status: 'alive', incarnation: 1, accusers: [] } },
  sequence: 0,
  probe: null,
  probeOrder: [],
  relays: [],
  outgoing: [],
  healthScore: 0,
  time: 1,
  events: [],
  coordinates,
  pingsSentAt: [],
});
