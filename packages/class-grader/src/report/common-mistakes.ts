/** Groups students by their mistakes. */
import type { Failure } from '@weekend/workshop/grade';
import type { CommonMistake, MistakeGroup, StudentRow } from './document.ts';
import { classifyFailures } from './failures.ts';

/** Groups students that fail exactly the same milestones, the largest group first. Leaves out groups of one student. */
export function groupByMistake(students: readonly StudentRow[]): MistakeGroup[] {
  const groups = new Map<string, Omit<MistakeGroup, 'message'> & { students: string[]; failures: Failure[] }>();
  for (const { student, stages } of students)
    for (const result of stages) {
      if (result.kind !== 'graded' || result.grade.problem !== undefined) continue;
      const [first] = classifyFailures(result.grade).mistakes;
      if (!first) continue;
      const milestones = result.grade.milestones.flatMap(({ id, passed }) => (passed ? [] : id));
      const key = JSON.stringify([result.stage, milestones]);
      const group = groups.get(key) ?? { stage: result.stage, milestones, students: [], failures: [] };
      group.students.push(student);
      group.failures.push(first.failure);
      groups.set(key, group);
    }
  return [...groups.values()]
    .filter((group) => group.students.length > 1)
    .map(({ failures, ...group }) => ({ ...group, ...mostFrequent(failures) }))
    .sort((a, b) => b.students.length - a.students.length || (a.stage < b.stage ? -1 : 1));
}

function mostFrequent(failures: readonly Failure[]): Pick<MistakeGroup, 'message' | 'mistake'> {
  const [largest] = [...Map.groupBy(failures, ({ message }) => message).values()].sort((a, b) => b.length - a.length);
  const { message = '', mistake } = largest?.[0] ?? {};
  return { message, ...(mistake && { mistake }) };
}

const maxCommonMistakes = 10;

/** Counts each kind of mistake once per student, in whichever milestones up to their step it appears. */
export function findCommonMistakes(students: readonly StudentRow[]): CommonMistake[] {
  const failures = students.flatMap(({ student, stages }) =>
    stages.flatMap((result) => {
      if (result.kind !== 'graded') return [];
      const { mistakes, openStep } = classifyFailures(result.grade);
      return mistakes.map(({ id, failure }) => ({ student, stage: result.stage, milestone: id, failure, openStep }));
    }),
  );
  const groups = Map.groupBy(
    failures,
    ({ stage, openStep, failure }) => `${stage} ${openStep} ${failure.mistake?.id ?? failure.rule}`,
  );
  return [...groups.values()]
    .map((group) => {
      const { stage, student, milestone, openStep } = group.reduce((a, b) =>
        b.failure.story.length < a.failure.story.length ? b : a,
      );
      const affected = [...new Set(group.map((each) => each.student))];
      return { stage, students: affected, example: { student, milestone }, ...(openStep && { openStep }) };
    })
    .sort((a, b) => b.students.length - a.students.length)
    .slice(0, maxCommonMistakes);
}
