/** Describes how a run turns points into grades, so that another calculation never replaces grades by accident. */
import { t } from '@weekend/messages/t';
import { partOf } from '@weekend/workshop/course-table';
import { milestonesName } from '@weekend/workshop/marks/compare-rules';
import { courseStages } from '@weekend/workshop/marks/counted';
import type { Course } from '@weekend/workshop/marks/course';
import type { Stage } from '@weekend/workshop/stages';

/** The values by their keys in `course.yaml`. The deadline, extensions and overrides are no part of it. Results of earlier releases have only some keys. */
export type Calculation = Readonly<Record<string, string>>;

export function calculationOf(course: Course): Calculation {
  const { best, late } = course;
  const namesOf = (some: readonly Stage[]): string => formatStages(some.map(({ name }) => name));
  const weights = course.stages.flatMap(({ stage, weight }) => (weight === 1 ? [] : `${stage.name} ${weight}`));
  const later = courseStages(course).filter(
    (each) => partOf(each) !== 'first-weekend' && typeof each.mainPath === 'object',
  );
  return {
    stages: namesOf(courseStages(course)),
    weights: formatStages(weights),
    best: best ? `${best.count} × ${best.weight}: ${namesOf(best.of)}` : '',
    milestones: milestonesName(course),
    // Up to release 0.22.0, these stages counted all their milestones in every course.
    mainPaths: course.isMainPathOnly ? namesOf(later) : '',
    scale: String(course.scale),
    late: late ? `${late.perDay} % / ${late.atMost} %` : '',
  };
}

export const formatStages = (names: readonly string[]): string => names.toSorted().join(', ');

/** Returns one text for each value of `before` that `after` changes. Releases up to 0.24.0 also stored the deadline. */
export function describeDifferences({ mainPaths, deadline: _, ...before }: Calculation, after: Calculation): string[] {
  const differences = Object.entries(before)
    .filter(([key, value]) => value !== (after[key] ?? ''))
    .map(([key, value]) => t('class-difference', { key, before: value || '–', after: after[key] || '–' }));
  const stages = before.stages && !mainPaths && after.mainPaths;
  return stages ? [...differences, t('class-difference-main-path', { stages })] : differences;
}
