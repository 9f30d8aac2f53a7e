/** Finds the work to which 0.23.0 or an earlier release applied an override. Its reports have no fingerprints, but its results have hashes. */
import type { Submission } from '../collect/submission.ts';
import type { ClassReport, StudentRow } from '../report/document.ts';
import { Results } from '../results.ts';
import { findEarlierRows, type RowIdentity } from './earlier-rows.ts';

export interface OverriddenWork extends RowIdentity {
  /** What the overrides replaced: `mark`, `days-late` or a stage's name. */
  targets: readonly string[];
  /** The hashes of the graded files, by the stage's name. A stage without a graded file has an empty text. */
  hashes: Readonly<Record<string, string>>;
}

/** Call it before grading, which replaces the results. */
export function readOverriddenWork(out: string, last: ClassReport | undefined): OverriddenWork[] {
  const results = new Results(out);
  return (last?.students ?? []).flatMap(({ student, handIn, id, name, fingerprint, mark, stages }) => {
    if (fingerprint !== undefined || !mark?.overrides) return [];

    const hashes = (last?.stages ?? []).flatMap(({ stage }) => {
      const kind = stages.find((each) => each.stage === stage)?.kind;
      const hash = kind === 'graded' || kind === 'not-graded' ? results.read(student, stage)?.hash : '';
      return hash === undefined ? [] : [[stage, hash]];
    });
    const identity = { student, ...(handIn && { handIn }), ...(id && { id }), ...(name && { name }) };
    return [{ ...identity, targets: mark.overrides, hashes: Object.fromEntries(hashes) }];
  });
}

/** Returns the targets of the earlier overrides of each student whose graded files have changed since. */
export function findReplacedWork(
  rows: readonly StudentRow[],
  submissions: readonly Submission[],
  earlier: readonly OverriddenWork[],
): Map<StudentRow, readonly string[]> {
  const replaced = [...findEarlierRows(rows, earlier)].filter(([row, { hashes }]) =>
    submissions
      .find(({ student }) => student === row.student)
      ?.stages.some((each) => {
        const before = hashes[each.stage.name];
        return before !== undefined && before !== (each.kind === 'copied' ? each.copied.hash : '');
      }),
  );
  return new Map(replaced.map(([row, { targets }]) => [row, targets]));
}
