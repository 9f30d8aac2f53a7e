/**
 * Serf's own messages about members. An agent that joins sends a join intent, which overrides the leave intent of its earlier run.
 * An agent that leaves sends a leave intent before memberlist's message. The command `serf force-leave` sends a leave intent
 * about another member. If that member is still running, it sends a join intent with a higher Lamport time.
 */
import type { Address } from '@weekend/protocol';
import type { WireMessage } from './wire.ts';

type Intent = Extract<WireMessage, { member: Address; time: number }>;

export class SerfIntents {
  readonly #me: Address;
  readonly #broadcast: (intent: Intent) => void;
  #time = 1;
  /** The Lamport time of this member's last join intent, or 0. */
  #joinTime = 0;
  #isLeaving = false;

  constructor(me: Address, broadcast: (intent: Intent) => void) {
    this.#me = me;
    this.#broadcast = broadcast;
  }

  /** Serf's Lamport clock of members. */
  get time(): number {
    return this.#time;
  }

  witness(time: number): void {
    this.#time = Math.max(this.#time, time + 1);
  }

  hear(message: WireMessage): void {
    if (message.kind !== 'leave-intent' && message.kind !== 'join-intent') return;
    this.witness(message.time);
    if (message.kind === 'leave-intent' && message.member === this.#me && message.time > this.#joinTime)
      this.#announce();
  }

  /** Sends the first join intent. Later calls do nothing. */
  join(): void {
    if (this.#joinTime === 0) this.#announce();
  }

  leave(): void {
    this.#isLeaving = true;
    this.#broadcast({ kind: 'leave-intent', time: this.#time, member: this.#me });
  }

  #announce(): void {
    if (this.#isLeaving) return;
    this.#joinTime = this.#time;
    this.witness(this.#joinTime);
    this.#broadcast({ kind: 'join-intent', time: this.#joinTime, member: this.#me });
  }
}
