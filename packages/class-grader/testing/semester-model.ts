/** Generates a semester in Moodle, and states each mark that its facts give. All times are days of December 2026. */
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
});

/** A change of these needs a confirmation. */
const rules = fc.record({
  stages: fc.constantFrom(['concurrency', 'election'], ['concurrency', 'election', 'gossip']),
  milestones: fc.constantFrom('main-path', 'all'),
  percentPerDay: fc.constantFrom(10, 10, 25, 0),
  seed: fc.constantFrom(1, 1, 7),
});

const dates = fc.record({ deadline: day, dueDate: day, hasDueDateColumn: fc.boolean() });

const week = fc.record({
  submission: sometimes(fc.record({ who, work })),
  override: sometimes(
    fc.record({
      who,
      target: fc.constantFrom('mark', 'points', 'submitted'),
      value: day,
      hasFor: fc.constantFrom(true, true, true, false),
    }),
  ),
  extension: sometimes(fc.record({ who, day, place: fc.constantFrom('inCourse', 'inMoodle') })),
  rules: sometimes(rules),
  dates: sometimes(dates),
  hasNewFolder: fc.constantFrom(false, false, false, true),
  hasLook: fc.boolean(),
  answer: fc.constantFrom('deduct', 'excuse'),
});

export const semesters = fc.record({
  /** The last student has not submitted yet. */
  works: fc.tuple(work, work),
  rules,
  dates,
  weeks: fc.array(week, { minLength: 4, maxLength: 6 }),
});

type Generated<T> = T extends fc.Arbitrary<infer Value> ? Value : never;
export type Week = Generated<typeof week>;
type Work = Generated<typeof work> & { version: number };

interface Override {
  target: 'mark' | 'points' | 'submitted';
  value: number;
  /** The text `for: …`, or an empty text. */
  givenFor: string;
}

interface Student {
  name: string;
  work: Work | undefined;
  overrides: readonly Override[];
  extensions: { inCourse?: number; inMoodle?: number };
}

export interface Facts extends Pick<Generated<typeof semesters>, 'rules' | 'dates'> {
  students: readonly Student[];
  /** The number of the results folder. */
  folder: number;
}

export const firstFacts = ({ works, rules, dates }: Generated<typeof semesters>): Facts => ({
  rules,
  dates,
  folder: 0,
  students: names.map((name, i) => ({
    name,
    work: works[i] && { ...works[i], version: 0 },
    overrides: [],
    extensions: {},
  })),
});

/** The teacher writes an override before the new submission of the same week arrives. */
export function afterWeek(facts: Facts, { submission, override, extension, rules, dates, hasNewFolder }: Week): Facts {
  const students = facts.students.map((student, i): Student => {
    const { name, work, overrides, extensions } = student;
    return {
      name,
      work: submission?.who === i ? { ...submission.work, version: (work?.version ?? 0) + 1 } : work,
      overrides:
        override?.who === i
          ? [...overrides, { ...override, givenFor: override.hasFor ? forOf(student) : '' }]
          : overrides,
      extensions: extension?.who === i ? { ...extensions, [extension.place]: extension.day } : extensions,
    };
  });
  return {
    students,
    rules: rules ?? facts.rules,
    dates: dates ?? facts.dates,
    folder: facts.folder + Number(hasNewFolder),
  };
}

/** Returns the facts after the teacher has confirmed each override, and has answered each question about lateness. */
export function afterAnswers(facts: Facts, answer: Week['answer']): Facts {
  const students = facts.students.map((own): Student => {
    const givenFor = forOf(own);
    const student = { ...own, overrides: own.overrides.map((each) => ({ ...each, givenFor })) };
    if (!student.work || expectedMark(facts, student) !== undefined) return student;
    if (answer === 'excuse')
      return { ...student, extensions: { ...own.extensions, inCourse: acceptedDay(facts, student) } };
    return {
      ...student,
      overrides: [...student.overrides, { target: 'submitted', value: student.work.day, givenFor }],
    };
  });
  return { ...facts, students };
}

/** Returns `undefined` if the student must get no grade. */
export function expectedMark(facts: Facts, student: Student): number | undefined {
  const { work, overrides, extensions } = student;
  const last = new Map(overrides.map((each) => [each.target, each]));
  if ([...last.values()].some(({ givenFor }) => givenFor !== forOf(student))) return undefined;
  if (last.has('mark')) return last.get('mark')?.value;
  if (!work && !last.has('points')) return undefined;

  const { stages, percentPerDay } = facts.rules;
  const shares = stages.map((stage) =>
    shareOf(facts, work, stage, stage === 'election' ? last.get('points') : undefined),
  );
  const onTime = (100 * sum(shares)) / stages.length;
  const day = last.get('submitted')?.value ?? work?.day ?? 0;
  const markWith = (deadline: number): number =>
    onTime * (1 - Math.min(50, percentPerDay * Math.max(0, day - deadline)) / 100);
  const deadline = Math.max(facts.dates.deadline, ...Object.values(extensions));
  const isClear =
    last.has('submitted') || markWith(deadline) === markWith(Math.max(deadline, acceptedDay(facts, student)));
  return isClear ? markWith(deadline) : undefined;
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

/** Returns the last day that the worksheet shows to be on time in Moodle. */
const acceptedDay = (facts: Facts, student: Student): number =>
  Math.max(
    facts.dates.hasDueDateColumn ? facts.dates.dueDate : 0,
    isLateInMoodle(facts, student) ? 0 : (student.work?.day ?? 0),
  );

const isLateInMoodle = ({ dates }: Facts, { work, extensions }: Student): boolean =>
  (work?.day ?? 0) > Math.max(dates.dueDate, extensions.inMoodle ?? 0);

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

const forOf = ({ work }: Student): string => (work ? forFiles(filesOf(work)) : 'for: none');

export function filesOf(work: Work | undefined): Record<string, string> {
  const fields = `passes: ${work?.passes}, version: ${work?.version}${work?.isFlaky ? ', flaky: true' : ''}`;
  return Object.fromEntries(
    (work?.stages ?? []).map((stage) => [`${stage}.ts`, `export const ${stage} = { ${fields} };`]),
  );
}

/** Each submission has its own minute, so that new files always have a new time. Deadlines are later on their day. */
export function formatWorksheet(facts: Facts): string {
  const dueDate = (cell: string): string[] => (facts.dates.hasDueDateColumn ? [cell] : []);
  const rows = facts.students.map((student, i) => {
    const { name, work, extensions } = student;
    const status = [
      work ? 'Submitted for grading' : 'No submission',
      ...(extensions.inMoodle ? [`Extension granted until: ${extensions.inMoodle} December 2026 23:59`] : []),
      ...(isLateInMoodle(facts, student) ? ['10 hours late'] : []),
    ];
    const time = work ? `${work.day} December 2026 10:0${work.version}` : '-';
    return [
      `Participant ${i + 1}`,
      name,
      status.join(' - '),
      ...dueDate(`${facts.dates.dueDate} December 2026 23:59`),
      '',
      100,
      time,
    ];
  });
  const head = [
    'Identifier',
    'Full name',
    'Status',
    ...dueDate('Due date'),
    'Grade',
    'Maximum grade',
    'Last modified (submission)',
  ];
  return [head, ...rows].join('\n');
}

export function formatCourse({ rules, dates, students }: Facts): string {
  const formatOverride = ({ target, value, givenFor }: Override): string => {
    const rule = {
      mark: `mark: ${value}`,
      points: `stage: 3, points: ${value}`,
      submitted: `submitted: 2026-12-0${value} 12:00`,
    };
    return [rule[target], 'reason: oral', givenFor].filter(Boolean).join(', ');
  };
  return [
    `stages: [${rules.stages}]`,
    `milestones: ${rules.milestones}`,
    `deadline: 2026-12-0${dates.deadline}`,
    'timezone: UTC',
    `late: { percent-per-day: ${rules.percentPerDay}, at-most: 50 }`,
    'extensions:',
    ...students.flatMap(({ name, extensions: { inCourse } }) => (inCourse ? `  ${name}: 2026-12-0${inCourse}` : [])),
    'overrides:',
    ...students.flatMap(({ name, overrides }) =>
      overrides.map((each) => `  - { student: ${name}, ${formatOverride(each)} }`),
    ),
  ].join('\n');
}
