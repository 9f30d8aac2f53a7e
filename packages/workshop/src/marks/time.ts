/** Reads the times of a course and of learning systems. Results are milliseconds since 1970. */
import { DateTime } from 'luxon';

/** Reads `2026-12-01 23:59`. A deadline includes all of its last unit: the whole minute, or the whole day. */
export function parseDeadline(text: string, zone: string): number | undefined {
  const [whole, minute, second] = /^\d{4}-\d\d-\d\d([ T]\d\d:\d\d(:\d\d)?)?$/.exec(text) ?? [];
  const time = DateTime.fromISO(whole?.replace(' ', 'T') ?? '', { zone });
  return time.isValid ? time.endOf(second ? 'second' : minute ? 'minute' : 'day').toMillis() : undefined;
}

/** Blackboard's format, then Moodle's. No format can confuse day and month. */
const formats: readonly (readonly [format: string, locale: string])[] = [
  ['yyyy-MM-dd-HH-mm-ss', 'en'],
  ['cccc, d MMMM yyyy, h:mm a', 'en'],
  ['cccc, MMMM d, yyyy, h:mm a', 'en'],
  ['cccc, d MMMM yyyy, H:mm', 'en'],
  ['cccc, d. MMMM yyyy, H:mm', 'de'],
  ['yyyy年 M月 d日(cccc) H:mm', 'ja'],
  ['yyyy-MM-dd H:mm', 'en'],
];

/** Reads the time of a submission. Returns `undefined` for an unknown format. */
export const parseSubmissionTime = (text: string, zone: string): number | undefined =>
  formats
    .map(([format, locale]) => DateTime.fromFormat(text.replaceAll(/\s+/g, ' '), format, { zone, locale }))
    .find(({ isValid }) => isValid)
    ?.toMillis();
