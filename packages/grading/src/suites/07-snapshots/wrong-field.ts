/** Finds the first difference between two objects, in a form that a report can show. */
import { findDifference } from '@weekend/protocol';

/** The names of the items of a list, or a single value. Null if the field is missing. */
export type FieldValue = string[] | string | number | null;

export type WrongField = { field: string; found: FieldValue; expected: FieldValue };

/** `field` is a path such as `members.voters`. It ends at the first list. */
export function findWrongField(found: object, expected: object): WrongField | undefined {
  const field = findDifference(found, expected, '')?.slice(1).split('[')[0];
  if (field === undefined) return undefined;
  const read = (root: unknown) => field.split('.').reduce((value, key) => Object(value)[key], root) ?? null;
  return { field, found: summarize(read(found)), expected: summarize(read(expected)) };
}

function summarize(value: unknown): FieldValue {
  if (Array.isArray(value)) return value.map((item) => JSON.stringify(item?.key) ?? String(item));
  return value === null ? null : String(JSON.stringify(value)).slice(0, 40);
}
