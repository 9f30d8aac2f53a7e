/** A leader answers a get from its own values, which can be outdated (§8). */
import { type Functions, onKind } from '../../mutant-helpers.ts';

export const ownRaft: Functions = onKind('Request', ({ state, from, message, world, handle }) => {
  if (message.op !== 'get' || state.role.kind !== 'leader') handle();
  else world.send(from, { kind: 'Value', seq: message.seq, value: state.values[`/${message.key}`] ?? null });
});
