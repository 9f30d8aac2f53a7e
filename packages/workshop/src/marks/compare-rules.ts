/** Compares the rules that two course files set for all students. Spelling, order and stated defaults make no difference. */
import type { Course, Milestones } from './rules.ts';
import { parseDeadline } from './time.ts';

/** Returns each key whose meaning differs, with its value in both files. */
export function compareRules(used: Course, other: Course): { key: string; value: string; otherValue: string }[] {
  const otherValues = formatRules(other);
  return Object.entries(formatRules(used))
    .filter(([key, value]) => !isSameRule(key, value, otherValues[key]))
    .map(([key, value]) => ({ key, value: value ?? '–', otherValue: otherValues[key] ?? '–' }));
}

/** Compares two values of a course's rule. A deadline has the form `TIME (ZONE)`, and is compared as a time. */
function isSameRule(key: string, one = '', other = ''): boolean {
  const readTime = (value: string): number | string => {
    const [, time, zone] = /^(.*) \((.+)\)$/s.exec(value) ?? [];
    return (time && zone && parseDeadline(time, zone)) || value;
  };
  return key === 'deadline' ? readTime(one) === readTime(other) : one === other;
}

export const milestonesName = ({ isMainPathOnly }: Course): Milestones => (isMainPathOnly ? 'main-path' : 'all');

function formatRules(course: Course): Record<string, string | undefined> {
  const { stages, best, late } = course;
  const list = (items: readonly string[]): string => `[${items.toSorted().join(', ')}]`;
  return {
    stages: list(stages.map(({ stage, weight }) => (weight === 1 ? stage.number : `${stage.number} × ${weight}`))),
    best: best && `{ count: ${best.count}, of: ${list(best.of.map(({ number }) => number))}, weight: ${best.weight} }`,
    milestones: milestonesName(course),
    scale: String(course.scale),
    deadline: course.deadline?.text,
    timezone: course.timezone,
    late: late && `{ percent-per-day: ${late.perDay}, at-most: ${late.atMost} }`,
  };
}
