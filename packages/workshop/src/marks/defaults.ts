/** Describes the defaults that decide a grade although the teacher has not chosen them. */
import { t } from '@weekend/messages/t';
import { mainPathStages, type Stage } from '../stages.ts';
import { type Course, courseStages } from './course.ts';
import { countedMilestones } from './mark.ts';

/** Returns the sentences about such defaults, and what to write instead. `stages`: the stages that count without a course. */
export function describeDefaults(course: Course | undefined, stages: readonly Stage[]): string[] {
  const counted = course ? courseStages(course) : stages;
  const { hasDefaultStages = false, hasDefaultMilestones = true } = course?.defaults ?? {};
  const namesOf = (some: readonly Stage[]): string => some.map(({ name }) => name).join(', ');
  const goesFurther = (stage: Stage): boolean =>
    stage.milestones.some((each) => each.points > 0 && !countedMilestones(stage, true).includes(each));
  const isAdded = (stage: Stage): boolean =>
    hasDefaultStages && !mainPathStages.includes(stage) && !course?.best?.of.includes(stage);
  const further = hasDefaultMilestones ? counted.filter((stage) => goesFurther(stage) || isAdded(stage)) : [];
  if (further.length === 0) return [];
  return [
    t('course-default-milestones', { stages: namesOf(further) }),
    ...(!course || hasDefaultStages ? [t('course-state-stages', { stages: namesOf(mainPathStages) })] : []),
  ];
}
