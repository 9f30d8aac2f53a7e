/**
 * Returns the peer whose silence a timer measures, such as the leader for an election timer. While a large message of this peer
 * is arriving, the timer waits: the peer is alive, but its heartbeats are behind that message. Meanwhile, the peer
 * receives the protocol's `waitingNotice`, because it waits for a reply too.
 */
import type { Address } from '@weekend/protocol';
import type { StateSummary } from '../status.ts';

export type AwaitedPeer = (timer: string, state: StateSummary) => Address | undefined;
