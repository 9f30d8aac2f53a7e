/**
 * Returns the peer whose silence a timer measures, such as the leader for an election timer. While a large message of this peer
 * is arriving, the timer waits: the peer is alive, but its heartbeats are behind that message.
 */
import type { Address } from '@weekend/protocol';
import type { StateSummary } from '../status.ts';

export type AwaitedPeer = (timer: string, state: StateSummary) => Address | undefined;
