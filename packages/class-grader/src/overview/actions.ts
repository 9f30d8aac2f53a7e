/** Decides which students need the mentor before their grade is final. The page and the terminal show the same list. */
import { t } from '@weekend/messages/t';
import type { Action, CountedReport, StudentRow } from '../report/document.ts';
import { explainBlank, finalGrade, nameOf, notesOf } from '../report/notes.ts';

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
  if (!finalGrade(row)) return [{ ...who, kind: 'blank', why: explainBlank(row) }];

  const overrides = row.mark?.overrides ?? [];
  if (overrides.includes('mark')) return [];

  const notes = notesOf(row).join('; ');
  const needsModule = row.stages.some((each) => 'missingModule' in each && !overrides.includes(each.stage));
  if (needsModule) return [{ ...who, kind: 'check', why: `${notes} · ${t('hand-in-restore-module')}` }];

  // An archive that could not be opened may contain more work.
  return row.draft || row.warnings?.length ? [{ ...who, kind: 'check', why: notes }] : [];
}

/** Returns the actions by the titles of their kinds. */
export const groupActions = (actions: readonly Action[]): [title: string, actions: Action[]][] => [
  ...Map.groupBy(actions, ({ kind }) => t(`class-action-${kind}`)),
];
