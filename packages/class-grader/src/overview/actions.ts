/** Decides which students need the mentor before their grade is final. The page and the terminal show the same list. */
import { t } from '@weekend/messages/t';
import type { Action, CountedReport, StageResult, StudentRow } from '../report/document.ts';
import { nameOf, notesOf } from '../report/notes.ts';

const kinds: readonly Action['kind'][] = ['blank', 'unmatched', 'check', 'missing'];

/** Returns one action per student, with all their reasons. Its kind is the first of `kinds` that applies. */
export function listActions({ students, rosterActions = [] }: CountedReport): Action[] {
  const all = [...students.flatMap(actionsOf), ...rosterActions];
  const byStudent = new Map<string | Action, Action>();
  for (const action of kinds.flatMap((kind) => all.filter((each) => each.kind === kind))) {
    const key = action.student ?? action;
    const first = byStudent.get(key);
    byStudent.set(key, first ? { ...first, why: `${first.why} · ${action.why}` } : action);
  }
  return [...byStudent.values()];
}

function actionsOf(row: StudentRow): Action[] {
  const who = { student: row.student, name: nameOf(row) };
  if (row.questions) return [{ ...who, kind: 'blank', why: row.questions.join(' ') }];

  if (row.mark?.overrides?.includes('mark')) return [];

  const needsLook = row.draft || findBrokenStages(row).length > 0;
  return needsLook ? [{ ...who, kind: 'check', why: notesOf(row).join('; ') }] : [];
}

/** Returns the stages whose file cannot run, unless an override sets their points. */
export const findBrokenStages = ({ stages, mark }: StudentRow): string[] =>
  stages.filter((each) => didNotRun(each) && !mark?.overrides?.includes(each.stage)).map(({ stage }) => stage);

/** Returns whether a file that counts has no points because it cannot run. One stray character can cause that. */
const didNotRun = (result: StageResult): boolean =>
  result.kind === 'graded' &&
  result.grade.problem !== undefined &&
  result.grade.points.earned === 0 &&
  result.grade.points.possible > 0;

/** Returns the actions by the titles of their kinds. */
export const groupActions = (actions: readonly Action[]): [title: string, actions: Action[]][] => [
  ...Map.groupBy(actions, ({ kind }) => t(`class-action-${kind}`)),
];
