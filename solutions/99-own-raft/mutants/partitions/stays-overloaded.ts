/** A leader refuses requests once 50 clients wait, and never serves again. A plot that needs its next write ends early. */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('Request', ({ state: { role }, from, message, world, handle }) => {
  if (role.kind === 'leader' && Object.keys(role.waiting).length >= 50) Object.assign(role, { isOverloaded: true });
  if ('isOverloaded' in role) world.send(from, { kind: 'NotLeader', seq: message.seq });
  else handle();
});
