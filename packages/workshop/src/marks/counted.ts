/** Decides what a course counts. Every command, page and grader uses this answer. */
import { isGoingFurther } from '../main-path.ts';
import { mainPathStages, type Stage, stages } from '../stages.ts';
import type { Course } from './rules.ts';

export interface Counted {
  /** `choice`: a student's best stages of these count. `extra`: the stage does not count. */
  role: 'required' | 'choice' | 'extra';
  /** Whether the steps that go further count too. They never do in an extra. */
  needsAllPoints: boolean;
  /** The milestones that finish the stage. Their points are its full score. */
  milestones: Stage['milestones'];
}

/** Returns what a course counts of a stage. Without a course, the main paths of the first weekend count. */
export function findCounted(stage: Stage, course: Course = defaultCourse()): Counted {
  const isRequired = course.stages.some((each) => each.stage === stage);
  const role = isRequired ? 'required' : course.best?.of.includes(stage) ? 'choice' : 'extra';
  const needsAllPoints = role !== 'extra' && !course.isMainPathOnly;
  const milestones = stage.milestones.filter(
    ({ id, points }) => !isGoingFurther(stage, id) || (needsAllPoints && points > 0),
  );
  return { role, needsAllPoints, milestones };
}

/** Returns the stages that can count, in their order. */
export const courseStages = (course?: Course): Stage[] =>
  stages.filter((stage) => findCounted(stage, course).role !== 'extra');

/** Returns the rules for these stages if there is no course: each stage gives up to 100. */
export const defaultCourse = (counted: readonly Stage[] = mainPathStages, isMainPathOnly = true): Course => ({
  file: '',
  files: [],
  differences: [],
  stages: counted.map((stage) => ({ stage, weight: 1 })),
  best: undefined,
  isMainPathOnly,
  isEmpty: true,
  scale: 100 * counted.length,
  timezone: 'UTC',
  deadline: undefined,
  late: undefined,
  extensions: [],
  overrides: [],
  hasAgentsFile: false,
  allowsUnlock: false,
  publicText: '',
});
