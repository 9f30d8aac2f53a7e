/** Finds the fields that stage 04 has added to a leader's `role`, and creates the `role` for a receiver that is not a voter. */
import { type Address, copyPlainData } from '@weekend/protocol';
import type { Leader, Role } from '../state.ts';

const leaderFields: Record<keyof Leader, true> = { kind: true, nextIndex: true, matchIndex: true, nextChunk: true };

export const addedFields = (role: Role): [string, unknown][] =>
  Object.entries(role).filter(([field]) => !Object.hasOwn(leaderFields, field));

/**
 * Copies the added fields, because `onElected` may set them only once in a term. Copies none if they contain the name of `node`:
 * it was a voter earlier in this term, and may have lost its log since then.
 */
export function createReceiverRole(role: Role, node: Address): Leader {
  const fields = addedFields(role);
  const words = JSON.stringify(fields.map(([, value]) => value)).split(/[^\w.-]+/);
  const kept = words.includes(node) ? {} : copyPlainData(Object.fromEntries(fields));
  return { kind: 'leader', nextIndex: {}, matchIndex: {}, ...kept };
}
