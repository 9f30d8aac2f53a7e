/** Describes how a run turns points into grades, so that another calculation never replaces grades by accident. */
import { t } from '@weekend/messages/t';
import { isSameRule, milestonesName } from '@weekend/workshop/marks/compare-rules';
import { type Course, courseStages } from '@weekend/workshop/marks/course';
import type { Stage } from '@weekend/workshop/stages';

/** The values by their keys in `course.yaml`. Extensions and overrides are no part of it. Results of earlier releases have only some keys. */
export type Calculation = Readonly<Record<string, string>>;

export function calculationOf(course: Course): Calculation {
  const { best, late, deadline } = course;
  const namesOf = (some: readonly Stage[]): string => formatStages(some.map(({ name }) => name));
  const weights = course.stages.flatMap(({ stage, weight }) => (weight === 1 ? [] : `${stage.name} ${weight}`));
  return {
    stages: namesOf(courseStages(course)),
    weights: formatStages(weights),
    best: best ? `${best.count} × ${best.weight}: ${namesOf(best.of)}` : '',
    milestones: milestonesName(course),
    scale: String(course.scale),
    late: late ? `${late.perDay} % / ${late.atMost} %` : '',
    deadline: late && deadline ? deadline.text : '',
  };
}

export const formatStages = (names: readonly string[]): string => names.toSorted().join(', ');

/** Returns one text for each value of `before` that `after` changes. */
export const describeDifferences = (before: Calculation, after: Calculation): string[] =>
  Object.entries(before)
    .filter(([key, value]) => !isSameRule(key, value, after[key]))
    .map(([key, value]) => t('class-difference', { key, before: value || '–', after: after[key] || '–' }));
