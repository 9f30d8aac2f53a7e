/** Calculates the marks of a class from its files, the course and the roster. Uses no setting or report of an earlier run. */
import { t } from '@weekend/messages/t';
import { CommandRefused } from '@weekend/system/errors';
import { milestonesName } from '@weekend/workshop/marks/compare-rules';
import { defaultCourse } from '@weekend/workshop/marks/counted';
import { stages as allStages, type Stage } from '@weekend/workshop/stages';
import { collectClass, type Submission } from '../collect/submission.ts';
import { type ClassOrder, gradeClass } from '../grade-class.ts';
import { countReport } from '../report/counted.ts';
import type { ClassReport, Counting, StudentRow } from '../report/document.ts';
import { createLookup } from '../roster/match.ts';
import type { Plan } from './plan.ts';

type Inputs = Omit<Plan, 'earlier'>;

export type GradingOrder = Omit<ClassOrder, 'submissions' | 'out' | 'stages' | 'seed' | 'release' | 'isNewRelease'>;

export interface CollectedClass {
  submissions: readonly Submission[];
  /** The stages to grade. */
  stages: readonly Stage[];
}

/** Copies the submissions. Throws a `CommandRefused` if they are not those of single students. */
export async function collectWork(inputs: Inputs, signal: AbortSignal): Promise<CollectedClass> {
  const { marker, stages, out } = inputs;
  const isStated = stages.length > 0;
  const submissions = await collectClass(marker.students, isStated ? stages : allStages, out, signal);
  refuseGroups(inputs, submissions);
  return { submissions, stages: isStated ? stages : findSubmittedStages(submissions) };
}

export async function calculateMarks(
  { marker, marking, rules, out, settings, release, newRelease }: Inputs,
  { submissions, stages }: CollectedClass,
  order: GradingOrder,
): Promise<ClassReport> {
  const graded = await gradeClass({
    ...order,
    submissions,
    out,
    stages,
    seed: settings.seed,
    release,
    isNewRelease: newRelease.length > 0,
    isMainPathOnly: rules?.isMainPathOnly ?? true,
  });
  return { ...marker.addMarks(graded, marking), milestones: milestonesName(rules ?? defaultCourse()) };
}

/** Reduces a report to what counts. Without a course or `--stage`, a student passes with the main paths of their own stages. */
export function countClass(
  { marker, marking, rules, stages: named }: Inputs,
  { submissions, stages }: CollectedClass,
  report: ClassReport,
): ClassReport {
  const started = new Map(submissions.map((each) => [each.student, each.started ?? []]));
  return countReport(report, rules?.isMainPathOnly ?? true, (row: StudentRow): Counting => {
    const own = started.get(row.student) ?? [];
    const counting = marking
      ? marker.countStages(row, marking)
      : { required: (named.length > 0 ? named : own).map(({ name }) => name), chosen: [], overridden: new Map() };
    return { ...counting, leftOut: own.filter((stage) => !stages.includes(stage)) };
  });
}

/** Returns the stages that any student has started, or, if there are none, those whose stubs were submitted. */
function findSubmittedStages(submissions: readonly Submission[]): Stage[] {
  const started = submissions.flatMap((each) => each.started ?? []);
  const stubs = submissions.flatMap((each) => each.stages.flatMap((own) => ('untouched' in own ? own.stage : [])));
  return allStages.filter((stage) => (started.length > 0 ? started : stubs).includes(stage));
}

/** Throws a `CommandRefused` if at least half of the submissions look like folders of several students. */
function refuseGroups({ marker, roster, folder }: Inputs, submissions: readonly Submission[]): void {
  const lookup = roster && createLookup(roster);
  const strangers = marker.students.filter(
    ({ system, labels }) => !system && !labels.some((each) => lookup?.fitsPerson(each)),
  );
  const groups = submissions.flatMap(({ student, stages }) => {
    const refused = stages.find((each) => each.kind === 'refused' && each.versions);
    const isStranger = strangers.some(({ name }) => name === student);
    return refused?.kind === 'refused' && isStranger ? [`${student}: ${refused.reason}`] : [];
  });
  if (2 * groups.length >= submissions.length)
    throw new CommandRefused(t('class-groups', { folder, groups: groups.join('\n') }));
}
