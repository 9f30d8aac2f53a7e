/** Selects and formats the findings of a run. The page and the terminal show the same list. */
import { t } from '@weekend/messages/t';
import type { ActionKind, CountedReport, Finding, StageResult, StudentRow } from '../report/document.ts';
import { nameOf, notesOf } from '../report/notes.ts';

/** A student whose grade needs the mentor. */
export type Action = Finding & { kind: ActionKind };

type Findings = Pick<CountedReport, 'findings'>;

const actionKinds: readonly ActionKind[] = ['blank', 'unmatched', 'check', 'missing'];

const select = ({ findings = [] }: Findings, kinds: readonly Finding['kind'][]): Finding[] =>
  kinds.flatMap((kind) => findings.filter((each) => each.kind === kind));

/** Returns one action per student, with all their reasons. Its kind is the first of `actionKinds` that applies. */
export const listActions = (report: Findings): Action[] => joinByStudent(select(report, actionKinds)) as Action[];

export const listChanges = (report: Findings): Finding[] => select(report, ['first-grade', 'change']);

export const listWarnings = (report: Findings): Finding[] => select(report, ['warning']);

function joinByStudent(findings: readonly Finding[]): Finding[] {
  return [...Map.groupBy(findings, (each) => each.student ?? each).values()].map((own) => ({
    ...(own[0] as Finding),
    text: own.map(({ text }) => text).join(' · '),
  }));
}

export function formatFinding({ kind, name, text }: Finding): string {
  if (name === undefined) return text;
  return kind === 'blank' ? t('class-blank', { name, why: text }) : t('class-labelled', { title: name, value: text });
}

/** Returns the terminal's lines: the changes, and then the actions. A student is in one line, and equal actions share a line. */
export function formatForTerminal(report: Findings): string[] {
  const joined = { findings: joinByStudent([...select(report, actionKinds), ...listChanges(report)]) };
  const actions = [...Map.groupBy(listActions(joined), ({ text }) => text).values()].map((equal) => ({
    ...(equal[0] as Finding),
    name: equal.map(({ name }) => name).join('; '),
  }));
  return [...listChanges(joined), ...actions].map(formatFinding);
}

/** Returns the students whose notes no action shows. */
export const listUnexplained = ({ students, findings }: CountedReport): StudentRow[] =>
  students.filter((row) => !findings || findActions(row).length === 0);

/** Returns the action that a student's own row shows, if any. */
export function findActions(row: StudentRow): Action[] {
  const who = { student: row.student, name: nameOf(row) };
  if (row.questions) return [{ ...who, kind: 'blank', text: row.questions.join(' ') }];

  if (row.mark?.overrides?.includes('mark')) return [];

  const needsLook = row.draft || findBrokenStages(row).length > 0;
  return needsLook ? [{ ...who, kind: 'check', text: notesOf(row).join('; ') }] : [];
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
