/** Describes what a run uses, and what in its course and its roster is wrong or in doubt. */
import { t } from '@weekend/messages/t';
import { milestonesName } from '@weekend/workshop/marks/compare-rules';
import type { Course } from '@weekend/workshop/marks/course';
import type { ClassReport } from '../report/document.ts';
import { nameOf } from '../report/notes.ts';
import type { CollectedClass } from './calculate-marks.ts';
import { columnOf } from './compare-runs.ts';
import type { Plan } from './plan.ts';

export function describeSettings(
  { options, settings, roster, rules }: Plan,
  { stages, course }: CollectedClass,
): string[] {
  return [
    t('class-uses-rules', { value: rules?.files.join(', ') ?? t('class-uses-none') }),
    t('class-uses-stages', {
      value: stages.map(({ name }) => name).join(', '),
      origin: course ? '' : t('class-from-submitted'),
    }),
    ...(course ? [t('class-uses-milestones', { value: milestonesName(course) })] : []),
    t('class-uses-roster', {
      value: settings.roster ?? t('class-uses-none'),
      origin: roster && options.roster === undefined ? t('class-from-earlier') : '',
    }),
    ...(roster?.title && columnOf(roster) ? [t('class-uses-column', { value: roster.title })] : []),
    t('class-uses-seed', { value: settings.seed }),
  ];
}

export function describeWeights({ stages, best }: Course): string {
  if (!best && stages.every(({ weight }) => weight === stages[0]?.weight)) return t('class-weights-equal');
  const parts = stages.map(({ stage, weight }) => `${stage.number} × ${weight}`);
  if (best) {
    const numbers = best.of.map(({ number }) => number).join(', ');
    parts.push(`${t('class-weights-best', { count: best.count, stages: numbers })} × ${best.weight}`);
  }
  return t('class-weights', { weights: parts.join('; ') });
}

/** Returns why the roster gives no gradebook. A remembered roster would undo the teacher's later changes in the learning system. */
export const describeUnfitRoster = ({ roster, options }: Plan): string[] => [
  ...(roster && options.roster === undefined ? [t('class-roster-not-named')] : []),
  ...(roster?.rivals?.length ? [t('class-column-unclear', { names: roster.rivals.join(', ') })] : []),
];

/** Returns the mistakes in the course's files that can make any mark wrong. */
export function describeCourseMistakes({ rules, roster, marker }: Plan): readonly string[] {
  const { differences = [] } = rules ?? {};
  return roster
    ? [...differences, ...marker.unknownNames].map((why) => t('course-no-gradebook', { why }))
    : differences;
}

/** Names the students who lose points by the course's deadline, although Moodle does not call them late. Its due date may have moved. */
export function describeDeadlineConflict({ course, marker }: Plan, { students }: ClassReport): string | undefined {
  if (!course?.deadline || !course.late?.perDay || !course.late.atMost) return undefined;

  const affected = students.filter(({ student, mark }) => {
    const isDecided = mark?.overrides?.some((target) => target === 'days-late' || target === 'mark');
    return mark?.daysLate && !isDecided && marker.people.get(student)?.isLate === false;
  });
  const names = affected.map(nameOf).join('; ');
  return affected.length > 0 ? t('class-deadline-differs', { deadline: course.deadline.text, names }) : undefined;
}

export const describeBlanks = ({ students }: ClassReport): string[] =>
  students.flatMap((row) =>
    row.questions ? t('class-blank', { name: nameOf(row), why: row.questions.join(' ') }) : [],
  );
