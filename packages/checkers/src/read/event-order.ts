/** Sorts the events of a history file: by `index` if Jepsen wrote it, otherwise by `time`, otherwise by position. */
import type { Event } from '../event.ts';
import { texts } from '../texts/texts.ts';

export interface UnorderedEvent extends Omit<Event, 'time'> {
  readonly index: number | bigint | undefined;
  readonly time: number | bigint | undefined;
}

export function inOrder(events: readonly UnorderedEvent[]): Event[] {
  if (events.every(({ index }) => index !== undefined)) return byIndex(events);
  const times = events.map(({ time }) => time);
  const ranks = times.every((time) => time !== undefined) ? toNumbers(times) : timesByPosition(events);
  return events.map(({ index: _, ...event }, at) => ({ ...event, time: ranks[at] as number }));
}

/** Returns a higher time for each event. If each event has its own line, its time is the number of that line. */
function timesByPosition(events: readonly UnorderedEvent[]): number[] {
  const times: number[] = [];
  for (const { line } of events) times.push(Math.max(line, (times.at(-1) ?? 0) + 1));
  return times;
}

function byIndex(events: readonly UnorderedEvent[]): Event[] {
  const sorted = events
    .map(({ index, ...event }) => ({ ...event, time: Number(index) }))
    .sort((a, b) => a.time - b.time || a.line - b.line);
  for (const [at, event] of sorted.entries()) {
    const before = sorted[at - 1];
    if (before?.time === event.time) throw new SyntaxError(texts.sameIndex(before.line, event.line, event.time));
  }
  return sorted;
}

/**
 * Returns the times if all of them are numbers. Otherwise, returns their ranks: nanoseconds since 1970 have more than
 * 53 bits, which a number cannot store exactly.
 */
function toNumbers(times: readonly (number | bigint)[]): readonly number[] {
  if (times.every((time) => typeof time === 'number')) return times;
  const sorted = [...new Set(times)].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const ranks = new Map(sorted.map((time, rank) => [time, rank]));
  return times.map((time) => ranks.get(time) as number);
}
