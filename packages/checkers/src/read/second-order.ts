/** Checks a legal history again if its file suggests another order: equal times in the order of their lines, or ignored timestamps. */
import type { Event } from '../event.ts';
import { texts } from '../texts/texts.ts';
import { notApplicable, type Unknown } from '../verdict.ts';
import { sortByIndex, type UnorderedEvent } from './event-order.ts';

/** Returns `verdict`, or `unknown` if the history passes only in the first order. `events`: the result of `inOrder` for `listed`. */
export function confirmInSecondOrder<Verdict extends { kind: string }>(
  verdict: Verdict,
  listed: readonly UnorderedEvent[],
  events: readonly Event[],
  judge: (events: readonly Event[]) => Verdict,
): Verdict | Unknown {
  if (verdict.kind !== 'ok') return verdict;
  const hasIndex = listed.every(({ index }) => index !== undefined);
  const order = sortByTimestamp(hasIndex ? sortByIndex(listed) : listed);
  const times = order.map((at) => (events[at] as Event).time);
  if (times.every((time, rank) => rank === 0 || time > (times[rank - 1] as number))) return verdict;

  const reordered = [...events];
  for (const [time, at] of order.entries()) reordered[at] = { ...(events[at] as Event), time };
  const second = judge(reordered);
  if (second.kind !== 'illegal') return second.kind === 'ok' ? verdict : second;
  const isOrderedByTime = !hasIndex && listed[0]?.time !== undefined;
  return notApplicable(isOrderedByTime ? texts.needsEqualTimes : texts.needsIgnoredTimes);
}

/** Returns the positions of the events in the order of their timestamps. Equal timestamps keep their order. */
function sortByTimestamp(events: readonly UnorderedEvent[]): number[] {
  const first = events.find(({ timestamp }) => timestamp !== undefined)?.timestamp;
  if (first === undefined) return [];

  let previous = first;
  const callTimes = new Map<Event['process'], typeof first>();
  const times = events.map(({ type, process, timestamp = previous }) => {
    previous = timestamp;
    if (type === 'invoke') callTimes.set(process, timestamp);
    // A report stays after its call, also if it has no timestamp.
    const call = callTimes.get(process) ?? timestamp;
    return compare(call, timestamp) > 0 ? call : timestamp;
  });
  const timeAt = (at: number): typeof first => times[at] ?? first;
  return [...events.keys()].sort((a, b) => compare(timeAt(a), timeAt(b)));
}

const compare = <Time>(a: Time, b: Time): number => Number(a > b) - Number(a < b);
