/** Stores the time of each probe in a field of its own, which `onAck` relies on. */
import type { Membership, State } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

type WithTimes = State & { times?: { sentAt: number; roundTrip: number } };

export const gossip: Membership = {
  ...reference,
  onProbe(state: WithTimes, world) {
    reference.onProbe(state, world);
    state.times = { sentAt: world.now, roundTrip: 0 };
  },
  onAck(state: WithTimes, sequence, world) {
    const { times } = state as Required<WithTimes>;
    if (state.probe?.sequence === sequence) times.roundTrip = world.now - times.sentAt;
    reference.onAck(state, sequence, world);
  },
};
