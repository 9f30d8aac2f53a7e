/** Sends a known refutation to an accuser that has missed it. */
import type { Membership } from '@weekend/gossip';
import { gossip as reference } from '../gossip.ts';

export const gossip: Membership = {
  ...reference,
  onUpdate(state, update, world) {
    reference.onUpdate(state, update, world);
    const { kind, member, from } = update;
    const known = state.members[member];
    if (kind === 'alive' || known?.status !== 'alive' || member === state.me || from === state.me) return;
    const { incarnation } = known;
    world.send(from, { kind: 'gossip', updates: [{ kind: 'alive', member, incarnation, from: member }] });
  },
};
