/** Confirms a write that only the leader has. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('Request', ({ state, from, message, world, handle }) => {
  handle();
  if (state.role.kind === 'leader' && message.op !== 'get') world.send(from, { kind: 'Done', seq: message.seq });
});
