/** Tests that members in 20 regions of Google Cloud find their coordinates from pings alone. */
import type { Coordinates } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { regionTimes } from '../region-times.ts';
import { coordinate, Member } from '../stage-calls.ts';

const rounds = 200;
/** The largest median error of a good map. */
export const largestError = 0.08;
/** The probability that a round trip takes one second longer than usual. */
const slowShare = 0.02;

export const cloudRegions: MilestoneTest<Coordinates> = (stage, { seed }) =>
  findMistake(() => {
    const error = medianError(stage, regionTimes, { rounds, seed, slowShare });
    check(error <= largestError, 'wrong-map', { rounds, error: Math.round(error * 100), largest: largestError * 100 });
  });

/** Simulates rounds in which every member pings one other member. Returns the median of the relative errors of all pairs. */
export function medianError(
  stage: Coordinates,
  times: readonly (readonly number[])[],
  { rounds: count, seed, slowShare: share }: { rounds: number; seed: number; slowShare: number },
): number {
  const random = new Random(seed, 'map');
  const members = times.map(() => new Member(stage, random, coordinate([])));
  for (let round = 0; round < count; round++)
    for (const [i, member] of members.entries()) {
      const other = (i + random.between(1, members.length - 1)) % members.length;
      const seconds = timeBetween(times, i, other) + (random.happens(share) ? 1 : 0);
      member.measures(`n${other}`, (members[other] as Member).own, seconds);
    }
  const errors = members.flatMap((member, i) =>
    members.slice(0, i).map((other, j) => {
      const time = timeBetween(times, i, j);
      return Math.abs(member.estimates(other.own) - time) / time;
    }),
  );
  return errors.sort((a, b) => a - b)[Math.floor(errors.length / 2)] as number;
}

/** Returns the round-trip time between two regions in seconds. The tables contain milliseconds. */
const timeBetween = (times: readonly (readonly number[])[], i: number, j: number): number =>
  (times[i]?.[j] as number) / 1000;
