/** Lists the keys of a JSON document as paths, such as `nodes.id`. */

/** The content of these fields depends on the run. */
const variableFields: readonly string[] = [
  'values',
  'state',
  'setUp',
  'before',
  'after',
  'saved',
  'changes',
  'message',
  'beforeStep',
];

/** `doctor` has `mend` only if a program is missing, and a line has `ranIn` only if it belongs to one event. */
const optionalKeys: readonly string[] = ['mend', 'ranIn'];

export function keyPaths(value: unknown): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap(keyPaths))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value)
    .filter(([key]) => !optionalKeys.includes(key))
    .flatMap(([key, inner]) => [
      key,
      ...(variableFields.includes(key) ? [] : keyPaths(inner).map((path) => `${key}.${path}`)),
    ]);
}
