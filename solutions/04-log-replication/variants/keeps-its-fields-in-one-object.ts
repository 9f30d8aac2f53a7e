/** Safe. `onElected` replaces a table inside an own field. */
import type { Replication, State } from '@weekend/raft';
import { logReplication as reference } from '../log-replication.ts';

type WithNotes = State & { notes?: { peers: Record<string, boolean> } };

export const logReplication: Replication = {
  ...reference,

  onElected(state: WithNotes, world) {
    state.notes ??= { peers: {} };
    state.notes.peers = Object.fromEntries(state.peers.map((peer) => [peer, true]));
    reference.onElected(state, world);
  },

  sendEntries(state: WithNotes, peer, world) {
    if (state.notes?.peers[peer]) reference.sendEntries(state, peer, world);
  },
};
