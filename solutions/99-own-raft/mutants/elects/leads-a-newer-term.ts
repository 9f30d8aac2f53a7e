/** A leader takes the newer term of a candidate, but does not step down (§5.1). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('RequestVote', ({ state, handle }) => {
  const { role } = state;
  handle();
  if (role.kind === 'leader') state.role = role;
});
