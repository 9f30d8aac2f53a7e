/** Sends heartbeats to all followers after each reply, so the messages multiply. */
import { type Functions, onKind, reference } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntriesReply', ({ state, world, handle }) => {
  handle();
  reference.onTimer(state, 'heartbeat', world);
});
