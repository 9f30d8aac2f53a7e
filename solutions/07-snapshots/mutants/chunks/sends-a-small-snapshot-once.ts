/** Sends a snapshot of one part only once to each follower. If this message is lost, the follower stays behind. */
import type { Snapshots, State } from '@weekend/raft';
import { snapshots as reference } from '../../snapshots.ts';

export const snapshots: Snapshots = {
  ...reference,

  sendSnapshot(state: State & { sent?: Record<string, string> }, peer, world) {
    const transfer = `${state.currentTerm} ${state.snapshot?.lastIndex}`;
    if (state.snapshot?.chunks.length === 1 && state.sent?.[peer] === transfer) return;
    state.sent = { ...state.sent, [peer]: transfer };
    reference.sendSnapshot(state, peer, world);
  },
};
