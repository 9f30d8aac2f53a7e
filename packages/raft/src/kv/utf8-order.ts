/** Converts JavaScript's order of keys (UTF-16) to Consul's (UTF-8). They differ for characters above U+FFFF, such as emoji. */

/** Returns the items in Consul's order. They must already be in JavaScript's order. */
export function sortByUtf8<T extends { key: string }>(items: T[]): T[] {
  if (items.length < 2 || !items.some(({ key }) => /[\ud800-\udfff]/.test(key))) return items;
  return items.toSorted((a, b) => compareCodePoints(a.key, b.key));
}

function compareCodePoints(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}
