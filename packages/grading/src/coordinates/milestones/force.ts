/** Tests how a force changes the position and the height of a coordinate. */
import { type Coordinate, type Coordinates, minHeight } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../find-mistake.ts';
import type { MilestoneTest } from '../../suite.ts';
import { failure } from '../check.ts';
import { formatCoordinate, formatTime } from '../format.ts';
import { callApplyForce, chooseWith, coordinate, forceCall } from '../stage-calls.ts';
import { drawCoordinate, gap, rawDistance } from './distance.ts';

type Push = readonly [own: Coordinate, force: number, other: Coordinate];

const examples: readonly Push[] = [
  [coordinate([]), 0.02, coordinate([0, 0, 0.05])],
  ...[0.01, -0.01, -0.06, 0, 2].map(
    (force): Push => [coordinate([0.03], { height: 0.01 }), force, coordinate([0, 0.04], { height: 0.02 })],
  ),
  // The formula gives heights just below and just above `minHeight`.
  ...[-0.01, 0.01].map((force): Push => [coordinate([0.04]), force, coordinate([])]),
  // These positions are different, although they are close or have the same numbers.
  [coordinate([0.00005]), -0.001, coordinate([])],
  [coordinate([0.03]), 0.01, coordinate([0, 0.03])],
  [coordinate([]), 0.01, coordinate([0, 0, 0, 0, 0, 0, 0, 0.03])],
];

/** Returns a test that checks the result of each example and of random pushes. */
const testPushes =
  (compare: (push: Push, moved: Coordinate) => void): MilestoneTest<Coordinates> =>
  (stage, { seed, seeds }) =>
    findMistake(() => {
      const drawn = Array.from({ length: seeds }, (_, i): Push => {
        const random = new Random(seed + i, 'force');
        return [drawCoordinate(random), random.between(-200, 200) / 1000, drawCoordinate(random)];
      });
      for (const push of [...examples, ...drawn])
        compare(push, callApplyForce(stage, ...push, chooseWith(new Random(1, 'force'))));
    });

export const spring: MilestoneTest<Coordinates> = testPushes(([own, force, other], moved) => {
  const after = (length: number): Coordinate =>
    coordinate(own.vector.map((x, i) => x + ((x - (other.vector[i] as number)) * force) / length));
  const isAt = (length: number): boolean => gap(moved, after(length)) < 0.0001;
  if (acceptedLengths(own, other).some(isAt)) return;
  throw failure('wrong-position', {
    call: forceCall(own, force, other),
    result: formatCoordinate(coordinate(moved.vector)),
    expected: formatCoordinate(after(gap(own, other))),
    cause: isAt(-gap(own, other)) ? 'opposite' : isAt(1) ? 'not-a-unit' : 'unknown',
  });
});

export const height: MilestoneTest<Coordinates> = testPushes(([own, force, other], moved) => {
  const expected = acceptedLengths(own, other).map((length) =>
    Math.max(own.height + (force * (own.height + other.height)) / length, minHeight),
  );
  if (expected.some((each) => Math.abs(moved.height - each) < 1e-7)) return;
  throw failure('wrong-height', {
    call: forceCall(own, force, other),
    result: formatTime(moved.height),
    expected: formatTime(expected[0]),
  });
});

/** Returns the two lengths that the task allows: that of Serf, and that of the paper, which includes the heights. */
const acceptedLengths = (own: Coordinate, other: Coordinate): number[] => [gap(own, other), rawDistance(own, other)];
