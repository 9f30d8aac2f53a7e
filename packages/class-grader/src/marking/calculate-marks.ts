/** Calculates the marks of a class from its files, the course and the roster. Uses no setting or report of an earlier run. */
import { t } from '@weekend/messages/t';
import { CommandRefused } from '@weekend/system/errors';
import type { Course } from '@weekend/workshop/marks/course';
import { markingRules } from '@weekend/workshop/marks/select-stages';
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
  /** The rules for the marks. Missing if neither a course nor `--stage` says what counts. */
  course: Course | undefined;
}

/** Copies the submissions. Throws a `CommandRefused` if they are not those of single students. */
export async function collectWork(inputs: Inputs, signal: AbortSignal): Promise<CollectedClass> {
  const { marker, stages, out } = inputs;
  const isStated = stages.length > 0;
  const submissions = await collectClass(marker.students, isStated ? stages : allStages, out, signal);
  refuseGroups(inputs, submissions);
  return isStated
    ? { submissions, stages, course: markingRules(inputs) }
    : { submissions, stages: findSubmittedStages(submissions), course: undefined };
}

export async function calculateMarks(
  { marker, out, settings, release, newRelease }: Inputs,
  { submissions, stages, course }: CollectedClass,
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
    isMainPathOnly: course?.isMainPathOnly ?? true,
  });
  return marker.addMarks(graded, course);
}

/** Reduces a report to what counts. Without a course, a student passes with the main paths of their own stages. */
export function countClass(
  { marker }: Inputs,
  { submissions, stages, course }: CollectedClass,
  report: ClassReport,
): ClassReport {
  const started = new Map(submissions.map((each) => [each.student, each.started ?? []]));
  return countReport(report, course?.isMainPathOnly ?? true, (row: StudentRow): Counting => {
    const own = started.get(row.student) ?? [];
    const counting = course
      ? marker.countStages(row, course)
      : { required: own.map(({ name }) => name), chosen: [], overridden: new Map() };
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
