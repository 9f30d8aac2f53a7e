/** Generates a semester in Blackboard or Moodle, and states each mark and each upload that its facts give. All times are days of December 2026. */
import { mainPathMilestones } from '@weekend/workshop/main-path';
import { findStage } from '@weekend/workshop/stages';
import * as fc from 'fast-check';
import { forFiles } from './small-class.ts';

const names = ['Ada', 'Ben', 'Cy'];
const who = fc.nat(names.length - 1);
const day = fc.integer({ min: 1, max: 6 });
const sometimes = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.oneof(value, fc.constant(undefined));

const work = fc.record({
  stages: fc
    .subarray(['concurrency', 'election', 'gossip'], { minLength: 1 })
    .map((some) => [...new Set(['election', ...some])]),
  passes: fc.integer({ min: 1, max: 3 }),
  /** Whether the files pass only with the seed 1. */
  isFlaky: fc.boolean(),
  day,
  isMailed: fc.constantFrom(false, false, true),
});

/** A change of these needs a confirmation. */
const rules = fc.record({
  stages: fc.constantFrom(['concurrency', 'election'], ['concurrency', 'election', 'gossip']),
  milestones: fc.constantFrom('main-path', 'all'),
  percentPerDay: fc.constantFrom(10, 10, 25, 0),
  seed: fc.constantFrom(1, 1, 7),
});

const week = fc.record({
  submission: sometimes(fc.record({ who, work })),
  override: sometimes(
    fc.record({
      who,
      target: fc.constantFrom('mark', 'points'),
      value: day,
      hasFor: fc.constantFrom(true, true, true, false),
    }),
  ),
  extension: sometimes(fc.record({ who, day })),
  rules: sometimes(rules),
  deadline: sometimes(day),
  /** The teacher enters a grade in the learning system. `earlier`: the first grade that was uploaded for this student. */
  entry: sometimes(fc.record({ who, cell: fc.constantFrom('0.00', '33.00', 'EX', 'earlier') })),
  /** `all` is `--replace-grades`, and a position is `--replace-grade`. */
  flag: fc.constantFrom('none', 'none', 'none', 'all', 'all', 0, 1, 2),
  hasNewFolder: fc.constantFrom(false, false, false, true),
  hasLook: fc.boolean(),
});

export const semesters = fc.record({
  /** Only the course for Blackboard has `late`. */
  system: fc.constantFrom('blackboard', 'moodle'),
  /** The last student has not submitted yet. */
  works: fc.tuple(work, work),
  rules,
  deadline: day,
  weeks: fc.array(week, { minLength: 4, maxLength: 6 }),
});

type Generated<T> = T extends fc.Arbitrary<infer Value> ? Value : never;
export type Week = Generated<typeof week>;
type Work = Generated<typeof work> & { version: number };

interface Override {
  target: 'mark' | 'points';
  value: number;
  /** The text `for: …`, or an empty text. */
  givenFor: string;
}

export interface Student {
  name: string;
  work: Work | undefined;
  overrides: readonly Override[];
  extension?: number | undefined;
  /** The grade in the learning system, and the first one that was uploaded. */
  cell: string;
  firstUpload?: string;
}

export interface Facts extends Pick<Generated<typeof semesters>, 'system' | 'rules' | 'deadline'> {
  students: readonly Student[];
  /** The number of the results folder. */
  folder: number;
}

export const firstFacts = ({ works, system, rules, deadline }: Generated<typeof semesters>): Facts => ({
  system,
  rules,
  deadline,
  folder: 0,
  students: names.map((name, i) => ({
    name,
    work: works[i] && { ...works[i], version: 0 },
    overrides: [],
    cell: '',
  })),
});

/** The teacher writes an override before the new submission of the same week arrives. */
export function afterWeek(facts: Facts, week: Week): Facts {
  const { submission, override, extension, entry, rules, deadline, hasNewFolder } = week;
  const students = facts.students.map((student, i): Student => {
    const { work, overrides, cell, firstUpload = cell } = student;
    const entered = entry?.who === i ? entry.cell : cell;
    return {
      ...student,
      cell: entered === 'earlier' ? firstUpload : entered,
      work: submission?.who === i ? { ...submission.work, version: (work?.version ?? 0) + 1 } : work,
      overrides:
        override?.who === i
          ? [...overrides, { ...override, givenFor: override.hasFor ? forOf(student) : '' }]
          : overrides,
      extension: extension?.who === i ? extension.day : student.extension,
    };
  });
  return {
    ...facts,
    students,
    rules: rules ?? facts.rules,
    deadline: deadline ?? facts.deadline,
    folder: facts.folder + Number(hasNewFolder),
  };
}

/** Returns the facts after the teacher has confirmed each override, and has given this mark to all work without a time. */
export function afterAnswers(facts: Facts, value: number): Facts {
  const students = facts.students.map((own): Student => {
    const givenFor = forOf(own);
    const student = { ...own, overrides: own.overrides.map((each) => ({ ...each, givenFor })) };
    if (!student.work || expectedMark(facts, student) !== undefined) return student;
    return { ...student, overrides: [...student.overrides, { target: 'mark', value, givenFor }] };
  });
  return { ...facts, students };
}

/** Returns `undefined` if the student must get no grade. */
export function expectedMark(facts: Facts, student: Student): number | undefined {
  const { work, overrides, extension = 0 } = student;
  const last = new Map(overrides.map((each) => [each.target, each]));
  if ([...last.values()].some(({ givenFor }) => givenFor !== forOf(student))) return undefined;
  if (last.has('mark')) return last.get('mark')?.value;
  if (!work && !last.has('points')) return undefined;

  const { stages, percentPerDay } = facts.rules;
  const shares = stages.map((stage) =>
    shareOf(facts, work, stage, stage === 'election' ? last.get('points') : undefined),
  );
  const onTime = (100 * sum(shares)) / stages.length;
  if (facts.system === 'moodle' || !work) return onTime;
  if (work.isMailed) return undefined;
  const days = Math.max(0, work.day - Math.max(facts.deadline, extension));
  return onTime * (1 - Math.min(50, percentPerDay * days) / 100);
}

/** Returns whether the upload may write into a student's cell. */
export const mayWrite = ({ name, cell }: Student, flag: Week['flag']): boolean =>
  cell === '' || (flag === 'all' && cell !== 'EX') || flag === names.indexOf(name);

/** `grades`: the uploaded grades by the students' names. */
export function afterUpload(facts: Facts, grades: ReadonlyMap<string, number>): Facts {
  const students = facts.students.map((student): Student => {
    const cell = grades.get(student.name)?.toFixed(2);
    return cell ? { ...student, cell, firstUpload: student.firstUpload ?? cell } : student;
  });
  return { ...facts, students };
}

function shareOf({ rules }: Facts, work: Work | undefined, name: string, override: Override | undefined): number {
  const stage = findStage(name);
  const counted = stage.milestones.filter(
    ({ id }) => rules.milestones === 'all' || mainPathMilestones(stage).includes(id),
  );
  const passes = work?.stages.includes(name) && (!work.isFlaky || rules.seed === 1) ? work.passes : 0;
  const passed = counted.filter((each) => stage.milestones.indexOf(each) < passes);
  return (override?.value ?? sum(passed.map(({ points }) => points))) / sum(counted.map(({ points }) => points));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

const forOf = ({ work }: Student): string => (work ? forFiles(filesOf(work)) : 'for: none');

export function filesOf(work: Work | undefined): Record<string, string> {
  const fields = `passes: ${work?.passes}, version: ${work?.version}${work?.isFlaky ? ', flaky: true' : ''}`;
  return Object.fromEntries(
    (work?.stages ?? []).map((stage) => [`${stage}.ts`, `export const ${stage} = { ${fields} };`]),
  );
}

export const loginOf = ({ name }: Student): string => `${name.toLowerCase()}1`;

/** Returns the beginning of the paths of a student's files. */
export function prefixOf({ system }: Facts, student: Student): string {
  const { name, work } = student;
  if (work?.isMailed) return `${loginOf(student)}/`;
  if (system === 'moodle') return `${name}_${names.indexOf(name) + 1}_assignsubmission_file/`;
  return `HW_${loginOf(student)}_attempt_2026-12-0${work?.day}-10-00-00_`;
}

/** In both systems, the name is the second column, and the grade is the fourth. */
export function formatRoster({ system, deadline, students }: Facts): string {
  if (system === 'blackboard')
    return [
      'Last Name,First Name,Username,Raft Weekend [Total Pts: 100 Score] |1',
      ...students.map((each) => `,${each.name},${loginOf(each)},${each.cell}`),
    ].join('\n');
  const statusOf = ({ work }: Student): string => ((work?.day ?? 0) > deadline ? 'Submitted - 1 day late' : '');
  return [
    'Identifier,Full name,ID number,Grade,Maximum grade,Status',
    ...students.map(
      (each, i) => `Participant ${i + 1},${each.name},${loginOf(each)},${each.cell},100,${statusOf(each)}`,
    ),
  ].join('\n');
}

export function formatCourse({ system, rules, deadline, students }: Facts): string {
  const formatOverride = ({ target, value, givenFor }: Override): string => {
    const rule = {
      mark: `mark: ${value}`,
      points: `stage: 3, points: ${value}`,
    };
    return [rule[target], 'reason: oral', givenFor].filter(Boolean).join(', ');
  };
  return [
    `stages: [${rules.stages}]`,
    `milestones: ${rules.milestones}`,
    `deadline: 2026-12-0${deadline}`,
    'timezone: UTC',
    ...(system === 'blackboard' ? [`late: { percent-per-day: ${rules.percentPerDay}, at-most: 50 }`] : []),
    'extensions:',
    ...students.flatMap(({ name, extension }) => (extension ? `  ${name}: 2026-12-0${extension}` : [])),
    'overrides:',
    ...students.flatMap(({ name, overrides }) =>
      // A course refuses two values for the same work, so the teacher deletes the older line.
      overrides
        .filter(
          (each) =>
            each === overrides.findLast(({ target, givenFor }) => target === each.target && givenFor === each.givenFor),
        )
        .map((each) => `  - { student: ${name}, ${formatOverride(each)} }`),
    ),
  ].join('\n');
}
