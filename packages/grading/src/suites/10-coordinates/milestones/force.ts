/** Tests how a force changes the position and the height of a coordinate. */
import { type Coordinate, type Coordinates, minHeight } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { failure } from '../check.ts';
import { formatPosition, formatTime, mapOf, round } from '../format.ts';
import { callApplyForce, coordinate, describeCall, gap, type Push, rawDistance } from '../stage-calls.ts';
import { drawCoordinate } from './distance.ts';

const examples: readonly Push[] = [
  [coordinate([0.05], { height: 0.01 }), 0.01, coordinate([], { height: 0.02 })],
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
      for (const push of [...examples, ...drawn]) compare(push, callApplyForce(stage, push, new Random(1, 'force')));
    });

export const spring: MilestoneTest<Coordinates> = testPushes(([own, force, other], moved) => {
  const after = (length: number): Coordinate =>
    coordinate(own.vector.map((x, i) => x + ((x - (other.vector[i] as number)) * force) / length));
  const isAt = (length: number): boolean => gap(moved, after(length)) < 0.0001;
  if (acceptedLengths(own, other).some(isAt)) return;
  throw failure('wrong-position', {
    ...describeCall('applyForce', own, other, force),
    result: formatPosition(moved.vector),
    expected: formatPosition(after(gap(own, other)).vector),
    cause: isAt(-gap(own, other)) ? 'opposite' : isAt(1) ? 'not-a-unit' : 'unknown',
  }).withInput(mapOf({ start: own, other, expected: after(gap(own, other)), found: moved }));
});

export const height: MilestoneTest<Coordinates> = testPushes(([own, force, other], moved) => {
  const after = (length: number): number => own.height + (force * (own.height + other.height)) / length;
  const expected = acceptedLengths(own, other).map((length) => Math.max(after(length), minHeight));
  if (expected.some((each) => Math.abs(moved.height - each) < 1e-7)) return;
  const [a, b, size, length] = [own.height, other.height, force, gap(own, other)].map((each) => round(each * 1000));
  const formula = `${a} ${force < 0 ? '−' : '+'} ${Math.abs(size ?? 0)} × (${a} + ${b}) / ${length} = ${formatTime(after(gap(own, other)))}`;
  throw wrongHeight([own, force, other], moved.height, expected[0], formula);
});

export function wrongHeight([own, force, other]: Push, result: number, expected?: number, formula = ''): Error {
  const times = { result: formatTime(result), expected: formatTime(expected), gap: formatTime(gap(own, other)) };
  return failure('wrong-height', { ...describeCall('applyForce', own, other, force), ...times, formula });
}

/** Returns the two lengths that the task allows: that of Serf, and that of the paper, which includes the heights. */
const acceptedLengths = (own: Coordinate, other: Coordinate): number[] => [gap(own, other), rawDistance(own, other)];
