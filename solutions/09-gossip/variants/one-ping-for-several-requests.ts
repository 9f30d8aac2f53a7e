/** Sends one ping for all requests that have the same target and arrive within 100 ms. */
import type { Membership, State } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

type Relay = State['relays'][number] & { target?: string; sentAt?: number };

export const gossip: Membership = {
  ...reference,
  onIndirectPing(state, from, sequence, target, world) {
    const pending = state.relays.find((each: Relay) => each.target === target && world.now < (each.sentAt ?? 0) + 100);
    if (pending) state.relays.push({ ...pending, requester: from, requesterSequence: sequence });
    else {
      reference.onIndirectPing(state, from, sequence, target, world);
      Object.assign(state.relays.at(-1) as Relay, { target, sentAt: world.now });
    }
  },
};
