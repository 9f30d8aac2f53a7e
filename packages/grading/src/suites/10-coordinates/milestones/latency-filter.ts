/**
 * Tests the latency filter. A single slow message says nothing about the path. So for each other member, a member uses the median
 * of the latest round-trip times.
 */
import type { Coordinates } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { commonEvent } from '../../../texts/events.ts';
import { check } from '../check.ts';
import { formatTime } from '../format.ts';
import { coordinate, findMistakeWithoutEvents, Member } from '../stage-calls.ts';
import { checkError } from './confidence.ts';

const place = 0.1;
const [own, other] = [coordinate([place]), coordinate([])];

export const latencyFilter: MilestoneTest<Coordinates> = (stage, { seed }) => {
  const story = [commonEvent('same-place')];
  return findMistakeWithoutEvents(() => {
    const random = new Random(seed, 'filter');
    const n1 = new Member(stage, random, coordinate([place]), story);
    const estimate = n1.estimates(other);
    const measured = new Map<string, number[]>();
    /** The numbers of times whose median explains all moves so far. The task allows two. */
    let windows = [3, 5];
    for (const [name, seconds] of drawMeasurements(random)) {
      const times = [...(measured.get(name) ?? []), seconds];
      const used = usedTime(n1, name, seconds);
      if (used === undefined) continue;
      measured.set(name, times);
      const count = n1.state.latencies[name]?.length ?? 0;
      // If the member stores only three times, a move that matches the median of five is a coincidence.
      if (count === 3 && times.length > 3 && windows.includes(3)) windows = [3];
      const [window = 0] = windows;
      const last = times.slice(-window);
      const isUsed = (time: number): boolean => Math.abs(time - used) < 0.002 + time / 100;
      windows = windows.filter((size) => medians(times.slice(-size)).some(isUsed));
      const results = { result: formatTime(used), expected: formatTime(medians(last)[0]) };
      const shown = last.map((time) => formatTime(time)).join(', ');
      check(windows.length > 0, 'wrong-median', { ...results, name, times: shown });
      const time = medians(times.slice(-(windows[0] ?? 0))).find(isUsed);
      // The task does not say which small time replaces 0.
      if (time) checkError(n1, own, other, estimate, time);
      check(count <= 5, 'too-many-times', { name, count });
    }
  }, story);
};

/** Returns names and times. As in a large cluster, many members are measured between two pings to the same member. */
function drawMeasurements(random: Random): (readonly [name: string, seconds: number])[] {
  const drawn = Array.from({ length: 90 }, (_, i) => {
    const name = i < 8 ? 'n2' : random.pick(['n2', 'n3', 'n4']);
    return [name, random.pick([0.02, 0.05, 0.08, 0.13, 0.2, 0.3, 2, ...(i < 30 ? [] : [0, 10])])] as const;
  });
  return drawn.toSpliced(70, 0, ...Array.from({ length: 135 }, (_, i) => [`n${i + 5}`, 0.2] as const));
}

/** Returns the time that explains the move of a member, which starts at the same place each time. The weight is 0.5. */
function usedTime(n1: Member, name: string, seconds: number): number | undefined {
  n1.state.own = coordinate([place]);
  const stored = `${n1.state.latencies[name]}`;
  n1.measures(name, other, seconds);
  // The milestone about invalid data gives a note to a member that ignores a time of 0.
  if (seconds === 0 && stored === `${n1.state.latencies[name]}` && n1.own.vector[0] === place) return undefined;
  return place + own.height + other.height + ((n1.own.vector[0] as number) - place) / (0.25 * 0.5);
}

/** Returns the accepted medians. For an even number of times, these are both middle ones and their mean. */
function medians(times: readonly number[]): number[] {
  const sorted = times.toSorted((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[(times.length - 1) >> 1], sorted[times.length >> 1]];
  return [high, low, (low + high) / 2];
}
