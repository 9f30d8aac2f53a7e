/** Finds the fields that stage 04 has added to a leader's `role`, and creates the `role` for a receiver that is not a voter. */
import type { Address } from '@weekend/protocol';
import type { Leader, Role } from '../state.ts';

const leaderFields: readonly string[] = ['kind', 'nextIndex', 'matchIndex', 'nextChunk'] satisfies (keyof Leader)[];

export const addedFields = (role: Role): [string, unknown][] =>
  Object.entries(role).filter(([field]) => !leaderFields.includes(field));

/**
 * Copies the added fields, because `onElected` may set them only once in a term. Leaves out the keys that name `node`: it may have
 * been a voter earlier in this term, and have lost its log since then. If a value names it too, any data can be about it, so no field
 * is copied.
 */
export function createReceiverRole(role: Role, node: Address): Leader {
  const fields = addedFields(role).map(([field, value]) => [field, copyWithoutKeys(value, node)]);
  const kept = fields.some(([, value]) => hasName(JSON.stringify([value]), node)) ? [] : fields;
  return { kind: 'leader', nextIndex: {}, matchIndex: {}, ...Object.fromEntries(kept) };
}

const hasName = (text: string, node: Address): boolean => text.split(/[^\w.-]/).includes(node);

function copyWithoutKeys(value: unknown, node: Address): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => copyWithoutKeys(item, node));
  const entries = Object.entries(value).filter(([key]) => !hasName(key, node));
  return Object.fromEntries(entries.map(([key, item]) => [key, copyWithoutKeys(item, node)]));
}
