/** Does not answer a write that it has already applied, so a client whose answer was lost waits forever. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('Request', ({ state, message, handle }) => {
  if (message.op === 'get' || message.seq > (state.lastSeq[message.client] ?? 0) || state.role.kind !== 'leader')
    handle();
});
