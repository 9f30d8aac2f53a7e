/** Decides which passes of a long loop, and which calls of a helper, are folded. The terminal and the editor share this rule. */
import type { LineRun, Repetition } from '@weekend/grading/code-lines';

/** The runs of a line from `start` to before `end`. They belong to `passes` passes. */
export interface Fold {
  start: number;
  end: number;
  passes: number;
}

const keptAtEachEnd = 2;

export const isFoldedPass = ({ number, count, isNewPath }: Repetition): boolean =>
  !isNewPath && count > 2 * keptAtEachEnd + 1 && number > keptAtEachEnd && number <= count - keptAtEachEnd;

/** Returns the folds among the runs of one line. A single run is not folded, because that would save no row. */
export function findFolds(runs: readonly LineRun[]): Fold[] {
  const folds: Fold[] = [];
  let previousPass = '';
  for (const [i, { repetitions }] of runs.entries()) {
    const depth = repetitions.findIndex(isFoldedPass);
    if (depth < 0) continue;
    if (folds.at(-1)?.end !== i) folds.push({ start: i, end: i, passes: 0 });

    const fold = folds.at(-1) as Fold;
    const pass = JSON.stringify(repetitions.slice(0, depth + 1));
    if (fold.passes === 0 || pass !== previousPass) fold.passes++;
    fold.end++;
    previousPass = pass;
  }
  return folds.filter(({ start, end }) => end - start > 1);
}
