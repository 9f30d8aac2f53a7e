/**
 * Finds the passes of a loop, and the calls of a helper, that take another path through the code than all earlier ones.
 * A path consists of the expressions that ran, also in helpers, and of whether each was true or false.
 */
import type { StatementRun } from './line-runs.ts';
import type { Scope } from './record-values.ts';

/** A loop with many conditions can take another path in each pass. */
const maxPaths = 3;

/** Returns the path of each pass or call. */
export function findPaths(runs: readonly StatementRun[]): Map<Scope, string> {
  const steps = new Map<Scope, Set<string>>();
  for (const { scope, site, text } of runs.flatMap(({ observations }) => observations)) {
    const outcome = text === 'true' || text === 'false' ? text : '';
    const step = `${scope.module.file}:${site.statement}:${site.label}:${outcome}`;
    for (let each: Scope | undefined = scope; each && !steps.get(each)?.has(step); each = each.outer)
      steps.set(each, (steps.get(each) ?? new Set<string>()).add(step));
  }
  return new Map([...steps].map(([scope, own]) => [scope, [...own].sort().join()]));
}

export const keepFirstOfEachPath = <Item>(items: readonly Item[], pathOf: (item: Item) => unknown): Item[] =>
  [...Map.groupBy(items, pathOf).values()].slice(0, maxPaths).flatMap((same) => same.slice(0, 1));

/** Returns the first pass of each path of each loop, and the first call of each path of each helper. */
export function findNewPaths(runs: readonly StatementRun[]): Set<Scope> {
  const paths = findPaths(runs);
  const byParent = Map.groupBy(paths.keys(), ({ parent }) => parent);
  const loops = [...byParent.values()].flatMap((scopes) => [...Map.groupBy(scopes, ({ site }) => site).values()]);
  return new Set(loops.flatMap((passes) => keepFirstOfEachPath(passes, (scope) => paths.get(scope))));
}
