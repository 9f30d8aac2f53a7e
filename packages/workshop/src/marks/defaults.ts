/** Describes the defaults that decide a grade although the teacher has not chosen them. */
import { t } from '@weekend/messages/t';
import { mainPathStages, type Stage } from '../stages.ts';
import { type Course, courseStages } from './course.ts';
import { countedMilestones } from './mark.ts';

/**
 * Returns one sentence for each such default, and what to write instead. `stages`: the stages that count without a course.
 * `taught`: the stages that the class seems to have done.
 */
export function describeDefaults(course: Course | undefined, stages: readonly Stage[], taught = stages): string[] {
  const counted = course ? courseStages(course) : stages;
  const { hasDefaultStages = false, hasDefaultMilestones = true } = course?.defaults ?? {};
  const namesOf = (some: readonly Stage[]): string => some.map(({ name }) => name).join(', ');
  const goesFurther = (stage: Stage): boolean =>
    stage.milestones.some((each) => each.points > 0 && !countedMilestones(stage, true).includes(each));
  const isAdded = (stage: Stage): boolean =>
    hasDefaultStages && !mainPathStages.includes(stage) && !course?.best?.of.includes(stage);
  const further = hasDefaultMilestones ? counted.filter((stage) => goesFurther(stage) || isAdded(stage)) : [];
  const required = taught.filter((stage) => !course?.best?.of.includes(stage));
  // A new file without `stages` would count the default stages instead of those of this run.
  const needsStages = course ? hasDefaultStages && taught.length < counted.length : further.length > 0;
  return [
    ...(course && hasDefaultStages
      ? [t('course-default-stages', { file: course.file, stages: namesOf(counted) })]
      : []),
    ...(further.length > 0 ? [t('course-default-milestones', { stages: namesOf(further) })] : []),
    ...(needsStages && required.length > 0 ? [t('course-state-stages', { stages: namesOf(required) })] : []),
  ];
}
