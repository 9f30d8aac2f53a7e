/** Withholds a mark if its override was given for another hand-in, so that an old decision never hides new work. */
import { t } from '@weekend/messages/t';
import type { Override } from '@weekend/workshop/marks/rules';
import type { StudentRow } from '../report/document.ts';

/** The fingerprints of hand-ins, by the overrides that were first applied to them. */
export type OverrideBindings = Readonly<Record<string, string>>;

type ListOverrides = (student: string) => readonly Override[];

/** Stands for a hand-in that was replaced before it got a fingerprint. */
const replacedHandIn = 'replaced';

/** Binds each new override without `for` to the student's present hand-in. `replaced`: the targets that were decided for other files. */
export function bindOverrides(
  rows: readonly StudentRow[],
  listOverrides: ListOverrides,
  replaced: ReadonlyMap<StudentRow, readonly string[]>,
  earlier: OverrideBindings = {},
): OverrideBindings {
  const present = rows.flatMap((row) =>
    listEffective(listOverrides(row.student))
      .filter(({ fingerprint }) => fingerprint === undefined)
      .map((override) => [
        keyOf(override),
        replaced.get(row)?.includes(targetOf(override)) ? replacedHandIn : row.fingerprint,
      ]),
  );
  return { ...Object.fromEntries(present), ...earlier };
}

/** Replaces the mark by a question for each override whose hand-in has changed. */
export function withholdOutdated(
  row: StudentRow,
  listOverrides: ListOverrides,
  bindings: OverrideBindings,
): StudentRow {
  const overrides = listEffective(listOverrides(row.student));
  // An override of the mark makes the others irrelevant, so only it can be a question.
  const ofMark = overrides.filter(({ target }) => target === 'mark');
  const outdated = (ofMark.length > 0 ? ofMark : overrides).filter(
    (override) => (override.fingerprint ?? bindings[keyOf(override)]) !== row.fingerprint,
  );
  if (!row.mark || outdated.length === 0) return row;

  const questions = outdated.map(({ file, line }) => t('question-outdated-override', { file, line }));
  return {
    ...row,
    mark: { scale: row.mark.scale, steps: [t('mark-outdated-override')] },
    questions: [...questions, ...(row.questions ?? [])],
    undecided: [...new Set([...outdated.map(targetOf), ...(row.undecided ?? [])])],
  };
}

/** Returns the last override of each target, because it replaces those above it. */
const listEffective = (overrides: readonly Override[]): Override[] => [
  ...new Map(overrides.map((each) => [targetOf(each), each])).values(),
];

function targetOf(override: Override): string {
  if (override.target === 'file') return `${override.stage.name}/file`;
  return typeof override.target === 'string' ? override.target : override.target.name;
}

/** Another value is a new decision, but another reason is not. */
const keyOf = (override: Override): string => `${override.student}: ${targetOf(override)} ${override.value}`;
