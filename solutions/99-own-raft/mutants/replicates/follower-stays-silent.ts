/** A follower drops a request without a reply. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('Request', ({ state, handle }) => {
  if (state.role.kind === 'leader') handle();
});
