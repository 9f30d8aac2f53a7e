/** Finds events that omit a value on which the verdict depends. */
import type { Event } from '../event.ts';
import { texts } from '../texts/texts.ts';
import type { UnorderedEvent } from './event-order.ts';
import { lineError } from './line-error.ts';
import type { Warn } from './warnings.ts';

/** Warns about a missing value. Throws a SyntaxError if no write has one, because every read of null would then pass. */
export function checkValues(events: readonly UnorderedEvent[], warn: Warn): void {
  const writes = events.filter(({ f }) => f === 'write');
  if (writes[0] !== undefined && !writes.some(({ hasValue }) => hasValue))
    throw lineError(writes[0].line, texts.noWriteValues);

  const needsCasResults = !reportsRefusalsAsFail(events);
  for (const { line, type, f, hasValue } of events) {
    if (hasValue) continue;
    if (type === 'invoke' && f === 'write') warn(line, 'noValue', f, null);
    if (type === 'ok' && (f === 'read' || f === 'get')) warn(line, 'noValue', f, null);
    if (type === 'ok' && f === 'cas' && needsCasResults) warn(line, 'noValue', f, true);
  }
}

/** Returns whether the recorder seems to report a refused `cas` as `fail`. Other recorders must write `false` in `ok`. */
function reportsRefusalsAsFail(events: readonly UnorderedEvent[]): boolean {
  const swaps = events.filter(({ f }) => f === 'cas');
  return swaps.some(({ type }) => type === 'fail') && !swaps.some(({ type, hasValue }) => type === 'ok' && hasValue);
}

/** Warns about a completed read that has only a key: `[:r 7]`. */
export function checkTransactionValues(events: readonly Event[], warn: Warn): void {
  for (const { line, type, value } of events) {
    const accesses = type === 'ok' ? (value as unknown[][]) : [];
    if (accesses.some((access) => access.length < 3)) warn(line, 'noValue', 'r', null);
  }
}
