/** Finds the lines in which two functions differ, and the code that is most like other code. */
import { diffArrays } from 'diff';
import type { CodeLine, ParsedLine } from './read-functions.ts';

export type ComparedLine = CodeLine & { differs: boolean };

/** Marks the lines that only one side has. Other line breaks alone mark nothing. */
export function markLines(
  yours: ParsedLine[] = [],
  solution: ParsedLine[] = [],
): Record<'yours' | 'solution', ComparedLine[]> {
  const codeOf = (lines: ParsedLine[]): string => lines.flatMap(({ tokens }) => tokens).join(' ');
  const hasCode = ({ tokens }: ParsedLine): boolean => tokens.length > 0;
  const comparator = (a: ParsedLine, b: ParsedLine): boolean => codeOf([a]) === codeOf([b]);
  const changes = diffArrays(yours.filter(hasCode), solution.filter(hasCode), { comparator, maxEditLength: 1000 });
  const changed = changes?.flatMap(({ added, removed, value }, i) => {
    const other = changes[added ? i - 1 : i + 1];
    const isRewrapped = (other?.added || other?.removed) && codeOf(other.value) === codeOf(value);
    return (added || removed) && !isRewrapped ? value : [];
  });
  const mark = (each: ParsedLine): ComparedLine => {
    const { tokens: _, ...line } = each;
    return { ...line, differs: changed?.includes(each) ?? true };
  };
  return { yours: yours.map(mark), solution: solution.map(mark) };
}

/** Returns the index of the first candidate with the largest share of common words, or -1 if that share is below `minimum`. */
export function findMostSimilar(tokens: string[], candidates: string[][], minimum = 0): number {
  const wordsOf = (all: string[]): string[] => all.filter((token) => /\w/.test(token));
  const words = wordsOf(tokens);
  const shares = candidates.map(wordsOf).map((others) => {
    const unmatched = Map.groupBy(others, (word) => word);
    return (2 * words.filter((word) => unmatched.get(word)?.pop()).length) / (words.length + others.length || 1);
  });
  return shares.indexOf(Math.max(minimum, ...shares));
}
