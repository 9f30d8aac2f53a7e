/** Sorts files by several reasons to prefer one. */

export type Rank = readonly (number | boolean)[];

/** Sorts the highest rank first. The first value of a rank decides; the next one breaks a tie. */
export const sortByRank = <T>(items: readonly T[], rank: (item: T) => Rank): T[] =>
  items
    .map((item) => ({ item, values: rank(item).map(Number) }))
    .sort((a, b) => a.values.map((value, i) => (b.values[i] as number) - value).find(Boolean) ?? 0)
    .map(({ item }) => item);
