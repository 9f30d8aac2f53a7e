/** Cuts its log after the entries of each message, although nothing conflicts (Figure 2). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntries', ({ state, message, world, handle }) => {
  const end = message.prevLogIndex + message.entries.length;
  handle();
  if (message.term < state.currentTerm || end < state.commitIndex || end >= state.log.length) return;
  state.log.length = end;
  world.save({ log: state.log });
});
