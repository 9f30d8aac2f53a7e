/** A follower stops its election timer while it replaces conflicting entries, and only the next heartbeat starts it again. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('AppendEntries', ({ state, world, handle }) => {
  const before = [...state.log];
  handle();
  if (before.some((entry, i) => entry !== state.log[i])) world.clearTimer('election');
});
