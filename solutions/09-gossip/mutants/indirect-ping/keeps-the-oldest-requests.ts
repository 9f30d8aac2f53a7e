/** Keeps the oldest 50 requests instead of the newest. After 50 lost acks, it never forwards an ack again (§3.1). */
import type { Membership } from '@weekend/gossip';
import { gossip as mainPath } from '../../main-path.ts';

export const gossip: Membership = {
  ...mainPath,
  onIndirectPing(state, from, sequence, target, world) {
    const before = [...state.relays];
    mainPath.onIndirectPing(state, from, sequence, target, world);
    if (before.length === 50) state.relays = before;
  },
};
