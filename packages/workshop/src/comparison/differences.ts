/** Finds the lines in which two functions differ, and the code that is most like other code. */
import { diffArrays } from 'diff';
import type { CodeLine, Definition } from './read-functions.ts';
import type { Part } from './shape.ts';
import type { Variable } from './variables.ts';

export type ComparedLine = CodeLine & { differs: boolean };

export interface Differences {
  /** Whether no line differs. */
  same: boolean;
  yours: ComparedLine[];
  solution: ComparedLine[];
}

/**
 * Marks the lines of each part that the other side does not have in the same block. Layout, comments, types, local names and
 * unused parameters do not count. `helperNames` has the solution's name for each of the student's helpers.
 */
export function findDifferences(
  yours: Definition | undefined,
  solution: Definition | undefined,
  helperNames: ReadonlyMap<string, string> = new Map(),
): Differences {
  const roots = [yours ? [yours.root] : [], solution ? [solution.root] : []] as const;
  const matchWith = (localName: (variable: Variable, isYours: boolean) => unknown): Map<Part, Part> =>
    matchParts(...roots, ({ shape, variables }, isYours) => {
      const outerName = (name: string): string => (isYours && helperNames.get(name)) || name;
      return `${shape}${variables.map((each) => (each.isLocal ? localName(each, isYours) : outerName(each.name)))}`;
    });
  // The first pass ignores local variables, and shows which of them belong together. The second finds a wrong variable.
  const numbers = pairVariables(matchWith(() => ''));
  // A variable without a number equals none of the other side.
  const matched = new Set([...matchWith((each, isYours) => numbers.get(each) ?? isYours)].flat());
  const isExtraParameter = ({ isParameter, variables }: Part): boolean =>
    isParameter && !variables.some((each) => numbers.has(each));
  const changedLines = (part: Part): number[] => [
    ...(matched.has(part) || isExtraParameter(part) ? [] : part.lines),
    ...part.children.flatMap(changedLines),
  ];
  const mark = (definition: Definition | undefined): ComparedLine[] => {
    const changed = new Set(definition && changedLines(definition.root));
    return definition?.lines.map((each) => ({ ...each, differs: changed.has(each.line) })) ?? [];
  };
  const sides = { yours: mark(yours), solution: mark(solution) };
  return { same: ![...sides.yours, ...sides.solution].some(({ differs }) => differs), ...sides };
}

/** Matches the parts with equal keys in their order, and then their children. Adds the pairs to `matches`. */
function matchParts(
  yours: readonly Part[],
  solution: readonly Part[],
  keyOf: (part: Part, isYours: boolean) => string,
  matches = new Map<Part, Part>(),
): Map<Part, Part> {
  if (yours.length === 0 || solution.length === 0) return matches;
  const keys = [yours.map((each) => keyOf(each, true)), solution.map((each) => keyOf(each, false))] as const;
  const changes = diffArrays(...keys, { maxEditLength: 1000 }) ?? [];
  const commonIn = (parts: readonly Part[], otherSide: 'added' | 'removed'): Part[] => {
    const isCommon = changes.flatMap((each) =>
      each[otherSide] ? [] : each.value.map(() => !each.added && !each.removed),
    );
    return parts.filter((_, i) => isCommon[i]);
  };
  const [own, others] = [commonIn(yours, 'added'), commonIn(solution, 'removed')];
  for (const [i, part] of own.entries()) {
    const other = others[i] as Part;
    matchParts(part.children, other.children, keyOf, matches.set(part, other));
  }
  // A changed condition does not change the statements inside its block.
  const common = new Set([...own, ...others]);
  const childrenOfRest = (parts: readonly Part[]): Part[] =>
    parts.flatMap((each) => (common.has(each) ? [] : each.children));
  return matchParts(childrenOfRest(yours), childrenOfRest(solution), keyOf, matches);
}

/** Gives one number to two local variables that stand in the same places. The most frequent pairs come first, then equal names. */
function pairVariables(matches: ReadonlyMap<Part, Part>): Map<Variable, number> {
  const places = [...matches].flatMap(([yours, solution]) =>
    yours.variables.flatMap((own, i) => (own.isLocal ? { own, other: solution.variables[i] as Variable } : [])),
  );
  const pairs = [...Map.groupBy(places, ({ own }) => own)].flatMap(([own, all]) =>
    [...Map.groupBy(all, ({ other }) => other)].map(([other, { length }]) => ({
      own,
      other,
      weight: length + (own.name === other.name ? 0.5 : 0),
    })),
  );
  const numbers = new Map<Variable, number>();
  for (const [i, { own, other }] of pairs.sort((a, b) => b.weight - a.weight).entries())
    if (!numbers.has(own) && !numbers.has(other)) numbers.set(own, i).set(other, i);
  return numbers;
}

/** Returns the index of the first candidate with the largest share of common words, or -1 if that share is below `minimum`. */
export function findMostSimilar(words: string[], candidates: string[][], minimum = 0): number {
  const shares = candidates.map((others) => {
    const unmatched = Map.groupBy(others, (word) => word);
    const common = words.filter((word) => unmatched.get(word)?.pop() !== undefined);
    return (2 * common.length) / (words.length + others.length || 1);
  });
  return shares.indexOf(Math.max(minimum, ...shares));
}
