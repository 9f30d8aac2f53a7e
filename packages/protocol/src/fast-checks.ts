/**
 * Fast versions of `findNonPlainPart` and `findDifference` for handlers that are checked at every call. If they return
 * false, the slower functions decide and describe the problem.
 */

const { hasOwn, keys } = Object;

type Fields = Record<string, unknown>;

/** The maximum depth of a value. No protocol's data is that deep, so a deeper value must contain itself. */
const deepest = 100;

/** Treats a getter as a field, and ignores symbols. */
export function isPlain(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return isPlainLeaf(value);
  if (depth > deepest) return false;
  if (Array.isArray(value)) return value.every((item) => isPlain(item, depth + 1));
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const key of keys(value)) if (!isPlain((value as Fields)[key], depth + 1)) return false;
  return true;
}

function isPlainLeaf(value: unknown): boolean {
  return typeof value === 'number'
    ? Number.isFinite(value)
    : typeof value === 'string' || typeof value === 'boolean' || value === null;
}

/** Compares two values of plain data. A field that is undefined counts as missing. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b) && areEqualLists(a, b);
  return areEqualFields(a as Fields, b as Fields);
}

function areEqualLists(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, i) => isEqual(item, b[i]));
}

function areEqualFields(a: Fields, b: Fields): boolean {
  for (const key of keys(a)) if (!isEqual(a[key], b[key])) return false;
  return keys(b).every((key) => b[key] === undefined || hasOwn(a, key));
}
