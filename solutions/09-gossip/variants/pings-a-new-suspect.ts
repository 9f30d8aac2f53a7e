/** Sends one extra ping to a new suspect, so that the suspect can refute at once. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onProbe(state, world) {
    const last = state.probe?.target;
    const wasAlive = last !== undefined && state.members[last]?.status === 'alive';
    reference.onProbe(state, world);
    if (!wasAlive || last === state.probe?.target) return;
    state.sequence += 1;
    world.send(last, { kind: 'ping', sequence: state.sequence });
  },
};
