/** Tests that an uncertain member moves more, and that each measurement changes its uncertainty. */

import { type Coordinate, type Coordinates, maxError } from '@weekend/gossip';
import { copyPlainData, findDifference } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { check, failure } from '../check.ts';
import { formatCoordinate, formatFields, formatTime, mapOf, round } from '../format.ts';
import { callApplyForce, coordinate, findMistakeWithoutEvents, gap, Member } from '../stage-calls.ts';
import { drawCoordinate } from './distance.ts';

export const confidence: MilestoneTest<Coordinates> = (stage, { seed, seeds }) => {
  const story: string[] = [];
  const member = (own: Coordinate) => {
    story.length = 0;
    return new Member(stage, new Random(seed, 'confidence'), own, story);
  };
  return findMistakeWithoutEvents(() => {
    checkRepeatable(() => member(coordinate([])));
    for (const own of [maxError, 0.003, 0])
      for (const other of own === 0 ? [0.5] : [0.5, 0.002, 0])
        for (const seconds of [0.2, 0.05, 0.001])
          compare(stage, member(coordinate([0.1], { error: own })), coordinate([], { error: other }), seconds);
    // With two errors of 0, any weight is accepted. The result must still be a coordinate.
    member(coordinate([0.1], { error: 0 })).measures('n2', coordinate([], { error: 0 }), 0.2);
    // An exact estimate moves nothing, but it lowers the error.
    compare(stage, member(coordinate([0.25], { height: 0.125 })), coordinate([], { height: 0.125 }), 0.5);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'confidence');
      compare(stage, member(drawCoordinate(random)), drawCoordinate(random), random.between(10, 900) / 1000);
    }
  }, story);
};

/** Compares a first measurement with the task's formulas. Uses the student's `distance` and `applyForce`, which have their own milestones. */
function compare(stage: Coordinates, n1: Member, other: Coordinate, time: number): void {
  const own = copyPlainData(n1.own);
  const estimate = n1.estimates(other);
  const weight = weightOf(own, other);
  const force = 0.25 * weight * (time - estimate);
  const moved = callApplyForce(stage, [own, force, other], new Random(1, 'confidence'));
  n1.measures('n2', other, time);
  const place = ({ vector, height }: Coordinate): string => formatCoordinate(coordinate(vector, { height }));
  const isInPlace = gap(n1.own, moved) + Math.abs(n1.own.height - moved.height) < 0.0001;
  const places = { own: place(own), result: place(n1.own), expected: place(moved), force: formatTime(force) };
  if (!isInPlace)
    throw failure('wrong-move', { ...describeStep(own, other, estimate, time), ...places }).withInput(
      mapOf({ start: own, expected: moved, found: n1.own }),
    );
  checkError(n1, own, other, estimate, time);
}

const weightOf = (own: Coordinate, other: Coordinate): number => own.error / (own.error + other.error);

/** Checks the error of `n1` after a measurement. `own` is its coordinate before, and `time` is the filtered time. */
export function checkError(n1: Member, own: Coordinate, other: Coordinate, estimate: number, time: number): void {
  const share = 0.25 * weightOf(own, other);
  const unlimited = (Math.abs(estimate - time) / time) * share + own.error * (1 - share);
  const [result, expected] = [n1.own.error, Math.min(unlimited, maxError)];
  if (Math.abs(result - expected) < 0.001) return;
  const errors = { result: result.toFixed(3), expected: expected.toFixed(3), unlimited: unlimited.toFixed(3) };
  throw failure('wrong-error', { ...describeStep(own, other, estimate, time), ...errors });
}

const describeStep = (own: Coordinate, other: Coordinate, estimate: number, time: number) => ({
  coordinates: [formatFields(own), formatFields(other)] as const,
  estimate: formatTime(estimate),
  time: formatTime(time),
  weight: `${round(own.error)} / (${round(own.error)} + ${round(other.error)}) = ${round(weightOf(own, other))}`,
});

/** Fails if the student's code keeps data outside the state, or uses random numbers that are not from `choose`. */
function checkRepeatable(createMember: () => Member): void {
  const [first, ...others] = [0, 1, 2, 3].map(() => {
    const n1 = createMember();
    for (const seconds of [0.1, 0.3, 0.2, 0.25]) n1.measures('n2', coordinate([]), seconds);
    return copyPlainData(n1.own);
  });
  for (const other of others) check(findDifference(first, other, '') === undefined, 'not-repeatable', {});
}
