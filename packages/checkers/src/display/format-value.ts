/** Formats a value as JSON. Unlike `JSON.stringify`, also supports integers beyond 2^53. */
export function formatValue(value: unknown): string {
  if (typeof value === 'bigint') return `${value}`;
  return JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? `${part}` : part)) ?? 'missing';
}
