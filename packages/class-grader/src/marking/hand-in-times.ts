/** Finds the time of the submission whose files were graded. If several times are possible and the mark depends on them, it stays blank. */
import { t } from '@weekend/messages/t';
import type { Course } from '@weekend/workshop/marks/course';
import { calculateMark, type HandIn, isOnTime, type Mark, type Work } from '@weekend/workshop/marks/mark';
import { parseSubmissionTime } from '@weekend/workshop/marks/time';
import type { Student } from '../collect/student.ts';
import type { Proposal, StageResult } from '../report/document.ts';
import type { Person } from '../roster/roster.ts';

/** A submission, a row of the roster, or both. */
export interface Identity {
  student?: Student | undefined;
  person?: Person | undefined;
}

/** For each participant of Moodle, the files and the time that an earlier run has seen together. */
export type MoodleHandIns = Readonly<Record<string, { hash: string; at: number }>>;

/** What a learning system states about one submission. */
interface Time {
  submitted?: string | undefined;
  isLate?: boolean | undefined;
  extensions?: readonly string[];
}

export interface PossibleTimes {
  /** The report shows the last one. */
  times: readonly [...Time[], Time];
  /** The reason why there are several times, or why the time may be of any other submission. */
  doubt?: string;
  isUnknown?: boolean;
  /** The answers, if the time itself is certain. */
  proposal?: Proposal;
}

/** `stages`: the results that count. */
export function findTimes({ student, person }: Identity, stages: readonly StageResult[]): PossibleTimes {
  if (student?.system === 'canvas' || student?.system === 'blackboard') return timesOfAttempts(student, stages);

  const { submitted, isLate, extensions = [], dueDate, status } = person ?? {};
  // Moodle's due date can differ from the course's deadline, so only the time shows that work is punctual.
  const stated = { submitted, isLate: isLate || undefined, extensions };
  if (student?.handIns.length && student.system !== 'moodle')
    return { times: [stated, {}], doubt: askForTime('time-other-channel') };
  if (student?.handIns.length && !submitted)
    return { times: [stated], doubt: askForTime(status ? 'time-old-worksheet' : 'time-none'), isUnknown: true };

  // Moodle's own due date is the one in its column, and is not before a submission that Moodle does not call late.
  const dueDates = [dueDate, isLate === false && submitted].filter((each) => typeof each === 'string');
  const latest = dueDates.toSorted().at(-1);
  return {
    times: [{ ...stated, extensions: [...extensions, ...dueDates] }, stated],
    doubt: t('time-due-date'),
    ...(submitted && latest && { proposal: { value: toMinute(submitted), extension: toMinute(latest) } }),
  };
}

/** Turns `2026-12-01-22-00-00` into `2026-12-01 22:00`. */
const toMinute = (time: string): string => time.replace(/-(\d\d)-(\d\d)-\d\d$/, ' $1:$2');

const askForTime = (
  reason: `time-${'other-channel' | 'old-worksheet' | 'none' | 'unmatched' | 'two-attempts'}`,
): string => `${t(reason)} ${t('time-set-submitted')}`;

/** Returns the times of a person who may have a submission that could not be matched. */
export const unmatchedTimes = (): PossibleTimes => ({
  times: [{}],
  doubt: askForTime('time-unmatched'),
  isUnknown: true,
});

function timesOfAttempts({ system, handIns }: Student, stages: readonly StageResult[]): PossibleTimes {
  const attempts = stages.flatMap((each) => (each.kind === 'graded' ? (each.source?.attempts ?? []) : []));
  const sorted = handIns.toSorted((a, b) => (a.attempt ?? 0) - (b.attempt ?? 0));
  const graded = sorted.filter(({ attempt = 0 }) => attempts.includes(attempt));
  const times = (graded.length > 0 ? graded : sorted.slice(-1)).map(({ submitted, late }) => ({
    submitted,
    isLate: system === 'canvas' ? late === true : undefined,
  }));
  return { times: [...times.slice(0, -1), times.at(-1) ?? {}], doubt: askForTime('time-two-attempts') };
}

/** Returns why Moodle's download and worksheet describe different submissions. A new submission changes both the files and the time. */
export function findDisagreement({ student, person }: Identity, seen: MoodleHandIns): string | undefined {
  if (student?.system === 'moodle' && person?.status === 'no-submission') return t('hand-in-not-in-worksheet');

  const [earlier, at] = [person && seen[person.id], timeOf(person)];
  if (!earlier || !student?.moodleHash || at === undefined) return undefined;
  const [hasNewFiles, hasNewTime] = [student.moodleHash !== earlier.hash, at !== earlier.at];
  if (hasNewFiles === hasNewTime) return undefined;
  return t(hasNewFiles ? 'hand-in-other-files' : 'hand-in-old-download');
}

/** The time is only compared, so its zone does not matter. */
const timeOf = (person: Person | undefined): number | undefined => parseSubmissionTime(person?.submitted ?? '', 'UTC');

/** Adds the submissions whose files and time belong together. */
export function recordHandIns(all: readonly Identity[], seen: MoodleHandIns): MoodleHandIns {
  const added = all.flatMap(({ student, person }) => {
    const [hash, at] = [student?.moodleHash, timeOf(person)];
    if (!hash || !person || at === undefined || findDisagreement({ student, person }, seen)) return [];
    return [[person.id, { hash, at }] as const];
  });
  return { ...seen, ...Object.fromEntries(added) };
}

/** The student and the files, by which the course's exceptions apply. */
export type Owner = Pick<HandIn, 'isStudent' | 'fingerprint'>;

/** Returns the mark that all possible times give, or a blank with the reason as its last step. */
export function markAtTimes(
  course: Course,
  passed: Work['passed'],
  owner: Owner,
  { times, doubt = '', isUnknown, proposal }: PossibleTimes,
): { mark: Mark; proposal?: Proposal | undefined } {
  const markAt = (time: Omit<HandIn, keyof Owner>): Mark =>
    calculateMark(course, { passed, handIn: { ...time, ...owner } });
  const marks = times.map((time) => markAt(parseTimes(time, course.timezone)));
  const mark = marks.at(-1) as Mark;
  if (mark.overrides?.includes('submitted')) return { mark };

  const blank = marks.findLast(({ value }) => value === undefined);
  if (blank) return { mark: blank };

  const possible = isUnknown ? [...marks, markAt({ at: 0 }), markAt({ at: farFuture })] : marks;
  if (possible.every(({ value }) => value === mark.value)) return { mark };
  return { mark: { scale: mark.scale, steps: [doubt] }, proposal };
}

/** Returns whether the learning system marks a submission as late, and the course does not excuse it. */
export const isMarkedLate = (course: Course, owner: Owner, { times }: PossibleTimes): boolean =>
  times.some((time) => time.isLate && !isOnTime(course, { ...parseTimes(time, course.timezone), ...owner }));

const farFuture = Date.UTC(9999, 0);

function parseTimes({ submitted, isLate, extensions = [] }: Time, zone: string): Omit<HandIn, keyof Owner> {
  const texts = [submitted, ...extensions];
  const times = texts.map((text) => (text ? parseSubmissionTime(text, zone) : undefined));
  const [at, ...deadlines] = times;
  return {
    at,
    isLate,
    // A deadline includes its whole minute.
    extendedTo: Math.max(0, ...deadlines.map((each) => (each ? each + 59_999 : 0))),
    unreadableTime: texts.find((text, i) => text && times[i] === undefined),
  };
}
