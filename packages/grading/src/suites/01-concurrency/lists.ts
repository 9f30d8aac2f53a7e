/** Formats the values that a student's function returned, and compares them with expected arrays. */

/** Returns a value as it would be written in code, with at most three levels and 100 items of an array. */
export function shown(value: unknown, depth = 3): string {
  if (typeof value === 'string') return `'${JSON.stringify(value).slice(1, -1).replace(invisible, escaped)}'`;
  if (typeof value === 'function') return '[Function]';
  if (value instanceof Promise) return '[Promise]';
  if (value instanceof Error) return `Error('${value.message}')`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth === 0) return '…';
  if (Array.isArray(value))
    return `[${Array.from(value.slice(0, 100), (item) => shown(item, depth - 1)).join(', ')}${value.length > 100 ? ', …' : ''}]`;
  const fields = Object.entries(value).map(
    ([name, field]) => `${isName(name) ? name : shown(name)}: ${shown(field, depth - 1)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

export const isName = (text: string): boolean => /^[a-z_]\w*$/i.test(text);

/** The invisible characters that JSON does not escape. */
const invisible = /[\p{C}\p{Zl}\p{Zp}\ufffd]/gu;
const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Returns the message of an `Error` in quotes, and any other thrown value as code. */
export const shownError = (thrown: unknown): string =>
  thrown instanceof Error ? `"${thrown.message}"` : `\`${shown(thrown)}\``;

/** Returns whether the value is an array with exactly these items in this order. Inner arrays may be copies, as in `class grade`. */
export const isList = (value: unknown, expected: readonly unknown[]): boolean =>
  Array.isArray(value) &&
  value.length === expected.length &&
  expected.every((each, index) => (Array.isArray(each) ? isList(value[index], each) : Object.is(value[index], each)));
