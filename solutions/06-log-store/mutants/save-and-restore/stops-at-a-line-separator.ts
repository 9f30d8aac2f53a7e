/** Parses records with a regular expression. Its `.` does not match U+2028, which JSON does not escape. */
import { isWhole, recordCalls, sumOf } from '../../mutant-helpers.ts';

export const logStore = recordCalls(
  (body) => sumOf(body) + body,
  (value) => (isWhole(value) ? /^.{8}(.*\n)$/.exec(value)?.[1] : undefined),
);
