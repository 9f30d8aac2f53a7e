/** Safe. `onElected` resets an own object in place, and `onCommand` updates it. */
import { lastIndex, type Replication, type State } from '@weekend/raft';
import { logReplication as mainPath } from '../main-path.ts';

type WithNotes = State & { notes?: { end: number; peers: string[] } };

export const logReplication: Replication = {
  ...mainPath,

  onElected(state: WithNotes, world) {
    state.notes ??= { end: 0, peers: [] };
    state.notes.end = lastIndex(state.log);
    state.notes.peers.splice(0, state.notes.peers.length, ...state.peers);
    mainPath.onElected(state, world);
  },

  onCommand(state: WithNotes, command, world) {
    const index = mainPath.onCommand(state, command, world);
    if (state.notes && index !== null) state.notes.end = index;
    return index;
  },

  sendEntries(state: WithNotes, peer, world) {
    if (!state.notes?.peers.includes(peer)) return;
    const log = state.notes.end < lastIndex(state.log) ? state.log.slice(0, state.notes.end) : state.log;
    mainPath.sendEntries({ ...state, log }, peer, world);
  },
};
