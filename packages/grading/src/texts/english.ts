/** Helpers for English texts. */

/** Returns, for example, `n1, n2, and n3`. Avoids `Intl.ListFormat`, whose data takes long to load. */
export const list = (items: readonly string[]): string =>
  items.length < 3 ? items.join(' and ') : `${items.slice(0, -1).join(', ')}, and ${items.at(-1)}`;
