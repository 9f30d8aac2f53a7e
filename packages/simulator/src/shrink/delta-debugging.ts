/**
 * Delta debugging: shortens a list that causes a failure to a small part that still causes it, within a budget.
 * Contains nothing about simulations.
 */

/** Limits the work by the cost of the trials, never by time, so the result is the same on every machine. */
export interface Budget {
  left: number;
}

/**
 * Removes smaller and smaller pieces of a list that fails, starting at the end, because few other items depend on late ones.
 * `fails` returns undefined if a list does not fail, otherwise the items that the failure needs.
 */
export function minimizeList<Item>(
  items: readonly Item[],
  fails: (part: readonly Item[]) => readonly Item[] | undefined,
  budget: Budget,
): readonly Item[] {
  let best = items;
  for (let size = Math.ceil(best.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let end = best.length; end > 0 && budget.left > 0;) {
      const start = Math.max(0, end - size);
      const part = [...best.slice(0, start), ...best.slice(end)];
      const failing = fails(part);
      if (failing && failing.length < best.length) best = failing;
      end = Math.min(start, best.length);
    }
  }
  return best;
}
