/** Writes several saves into one record, but parses each record as a single save. No record is damaged. */
import { bodyOf, isWhole, recordCalls, sumOf } from '../../mutant-helpers.ts';

export const logStore = recordCalls(
  (body) => `${sumOf(body)}${body}`,
  (value) => (isWhole(value) ? `[${JSON.stringify(JSON.parse(bodyOf(value).slice(1, -2)))}]\n` : undefined),
);
