/** Reads the times of a course and of learning systems. Results are milliseconds since 1970. */
import { DateTime } from 'luxon';

const namedMonths: readonly string[] = ['d MMM yyyy', 'd MMMM yyyy', 'MMM d yyyy', 'MMMM d yyyy'];

/** The year comes first or the month has a name, so day and month cannot be confused. */
const dateFormats: Readonly<Record<string, readonly string[]>> = {
  'en-US': ['yyyy-M-d', 'yyyy/M/d', ...namedMonths.flatMap((date) => [date, `EEE ${date}`, `EEEE ${date}`])],
  ja: ['yyyy年M月d日', 'yyyy年M月d日 (EEE)', 'yyyy年M月d日EEEE', 'yyyy/M/d (EEE)', 'yyyy/M/d', 'yyyy-M-d'],
};

/** The formats of the time of day, each with its last unit. */
const clockFormats = {
  '': 'day',
  ' H:mm': 'minute',
  ' H:mm:ss': 'second',
  ' h:mm a': 'minute',
  ' h:mm:ss a': 'second',
  ' h a': 'minute',
  ' H時': 'minute',
  ' H時m分': 'minute',
  ' a h時': 'minute',
  ' a h時m分': 'minute',
  ' a h:mm': 'minute',
  ' a h:mm:ss': 'second',
} as const;

/** Matches the places between the parts of a deadline, also without a space, as in `5pm`. */
const separator = /[\s,]+(at )?|(?<=\d)T(?=\d)|(?<=[日)前後])(?=[\d(午])|(?<=\d)(?=\(|[ap]m)/gi;

/** Matches the hour of `24:00`, `24時` and `午後24時`. Luxon would compare the weekday with the following day. */
const endOfDay = /(?<= )(午後 )?24(?=(:00){1,2}$|時(00?分)?$)/;

/**
 * Reads a deadline, which includes all of its last unit: the whole minute, or the whole day. The whole text must fit a format,
 * because an ignored word such as `noon` or `JST` would move the deadline.
 */
export function parseDeadline(given: string, zone: string): number | undefined {
  const text = normalizeSpelling(given);
  // People use both 午前12時 and 午後12時 for noon and for midnight.
  if (/午[前後] 12/.test(text)) return undefined;
  const days = endOfDay.test(text) ? 1 : 0;
  for (const [locale, dates] of Object.entries(dateFormats))
    for (const date of dates)
      for (const [clock, unit] of Object.entries(clockFormats)) {
        const time = DateTime.fromFormat(text.replace(endOfDay, '0'), date + clock, { zone, locale });
        if (time.isValid) return time.plus({ days }).endOf(unit).toMillis();
      }
  return undefined;
}

/** Turns `Thurs., Sept. 4th 2025, 5 p.m.` into `Thu Sep 4 2025 5 pm`. */
const normalizeSpelling = (text: string): string =>
  text
    .normalize('NFKC')
    .replaceAll(/(?<=[a-z])\./gi, '')
    .replaceAll(/(?<=\d)(st|nd|rd|th)( of)?\b/gi, '')
    .replaceAll(/\b(sept|tues|thurs?)\b/gi, (word) => word.slice(0, 3))
    .replaceAll(separator, ' ');

/** Reads a time such as `2026-12-01-22-00-00`, as in the names of Blackboard's files. */
export function parseSubmissionTime(text: string, zone: string): number | undefined {
  const time = DateTime.fromFormat(text, 'yyyy-MM-dd-HH-mm-ss', { zone });
  return time.isValid ? time.toMillis() : undefined;
}
