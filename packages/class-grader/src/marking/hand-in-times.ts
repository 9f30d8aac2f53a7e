/** Finds the time of the hand-in whose files were graded. If several times are possible and the mark depends on them, it stays blank. */
import { t } from '@weekend/messages/t';
import type { Course } from '@weekend/workshop/marks/course';
import { calculateMark, type HandIn, isOnTime, type Mark, type Work } from '@weekend/workshop/marks/mark';
import { parseSubmissionTime } from '@weekend/workshop/marks/time';
import type { Student } from '../collect/student.ts';
import type { StageResult } from '../report/document.ts';
import type { Person } from '../roster/roster.ts';

/** A submission, a row of the roster, or both. */
export interface Identity {
  student?: Student | undefined;
  person?: Person | undefined;
}

/** For each participant of Moodle, the files and the time that an earlier run has seen together. */
export type MoodleHandIns = Readonly<Record<string, { hash: string; at: number }>>;

/** What a learning system states about one hand-in. */
interface Time {
  submitted?: string | undefined;
  isLate?: boolean | undefined;
}

export interface PossibleTimes {
  /** The report shows the last one. */
  times: readonly [...Time[], Time];
  /** The reason why there are several times, or why the time may be of any other hand-in. */
  doubt?: string;
  isUnknown?: boolean;
}

/** `stages`: the results that count. */
export function findTimes({ student, person }: Identity, stages: readonly StageResult[]): PossibleTimes {
  if (student?.system === 'canvas' || student?.system === 'blackboard') return timesOfAttempts(student, stages);
  // Moodle's due date can differ from the course's deadline, so only the time shows that work is punctual.
  const stated = { submitted: person?.submitted, isLate: person?.isLate || undefined };
  if (!person || !student?.handIns.length) return { times: [stated] };
  if (student.system !== 'moodle') return { times: [stated, {}], doubt: t('time-other-channel') };
  return { times: [stated], ...(person.status === 'undated' && { doubt: t('time-old-worksheet'), isUnknown: true }) };
}

/** Returns the times of a person who may have a submission that could not be matched. */
export const unmatchedTimes = (): PossibleTimes => ({ times: [{}], doubt: t('time-unmatched'), isUnknown: true });

function timesOfAttempts({ system, handIns }: Student, stages: readonly StageResult[]): PossibleTimes {
  const attempts = stages.flatMap((each) => (each.kind === 'graded' ? (each.source?.attempts ?? []) : []));
  const sorted = handIns.toSorted((a, b) => (a.attempt ?? 0) - (b.attempt ?? 0));
  const graded = sorted.filter(({ attempt = 0 }) => attempts.includes(attempt));
  const times = (graded.length > 0 ? graded : sorted.slice(-1)).map(({ submitted, late }) => ({
    submitted,
    isLate: system === 'canvas' ? late === true : undefined,
  }));
  return { times: [...times.slice(0, -1), times.at(-1) ?? {}], doubt: t('time-two-attempts') };
}

/** Returns which of the two has changed since an earlier run without the other. A new hand-in in Moodle changes both. */
export function changeOf({ student, person }: Identity, seen: MoodleHandIns): 'files' | 'time' | undefined {
  const [earlier, at] = [person && seen[person.id], timeOf(person)];
  if (!earlier || !student?.moodleHash || at === undefined) return undefined;
  const [hasNewFiles, hasNewTime] = [student.moodleHash !== earlier.hash, at !== earlier.at];
  if (hasNewFiles === hasNewTime) return undefined;
  return hasNewFiles ? 'files' : 'time';
}

/** The time is only compared, so its zone does not matter. */
const timeOf = (person: Person | undefined): number | undefined => parseSubmissionTime(person?.submitted ?? '', 'UTC');

/** Adds the hand-ins whose files and time belong together. */
export function recordHandIns(all: readonly Identity[], seen: MoodleHandIns): MoodleHandIns {
  const added = all.flatMap(({ student, person }) => {
    const [hash, at] = [student?.moodleHash, timeOf(person)];
    if (!hash || !person || at === undefined || student?.refused) return [];
    return [[person.id, { hash, at }] as const];
  });
  return { ...seen, ...Object.fromEntries(added) };
}

/** Returns the mark that all possible times give, or a blank with the reason. */
export function markAtTimes(
  course: Course,
  { passed, isStudent }: Pick<Work, 'passed'> & Pick<HandIn, 'isStudent'>,
  { times, doubt = '', isUnknown }: PossibleTimes,
  deadlines: readonly string[],
): Mark {
  const markAt = (time: Omit<HandIn, 'isStudent'>): Mark =>
    calculateMark(course, { passed, handIn: { ...time, isStudent } });
  const marks = times.map((time) => markAt(parseTimes(time, deadlines, course.timezone)));
  const mark = marks.at(-1) as Mark;
  const possible = isUnknown ? [...marks, markAt({ at: 0 }), markAt({ at: farFuture })] : marks;
  const isClear = mark.value === undefined || possible.every(({ value }) => value === mark.value);
  return isClear ? mark : { scale: mark.scale, steps: [`${doubt} ${t('time-set-days')}`] };
}

/** Returns whether the learning system marks a hand-in as late, and the course does not excuse it. */
export const isMarkedLate = (
  course: Course,
  isStudent: HandIn['isStudent'],
  { times }: PossibleTimes,
  deadlines: readonly string[],
): boolean =>
  times.some(
    (time) => time.isLate && !isOnTime(course, { ...parseTimes(time, deadlines, course.timezone), isStudent }),
  );

const farFuture = Date.UTC(9999, 0);

function parseTimes(
  { submitted, isLate }: Time,
  ownDeadlines: readonly string[],
  zone: string,
): Omit<HandIn, 'isStudent'> {
  const texts = [submitted, ...ownDeadlines];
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
