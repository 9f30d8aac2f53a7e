/** Tests the distance between two coordinates, with their positions, heights and adjustments. */
import type { Coordinate, Coordinates } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { callDistance, coordinate } from '../stage-calls.ts';

export const distance: MilestoneTest<Coordinates> = (stage, { seed, seeds }) =>
  findMistake(() => {
    for (const [a, b] of examples) callDistance(stage, a, b, true);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'distance');
      callDistance(stage, drawCoordinate(random), drawCoordinate(random), true);
    }
  });

const examples: readonly (readonly [Coordinate, Coordinate])[] = [
  [coordinate([0.03], { height: 0 }), coordinate([0, 0.04], { height: 0 })],
  [coordinate([-0.5, 1.3, 2.4], { height: 0 }), coordinate([1.2, -2.3, 3.4], { height: 0 })],
  [coordinate([0.03], { height: 0.005 }), coordinate([0, 0.04], { height: 0.002 })],
  [coordinate([0.03], { adjustment: 0.01 }), coordinate([0, 0.04], { adjustment: -0.004 })],
  [coordinate([0.03], { height: 0.005, adjustment: 0.002 }), coordinate([0.03], { height: 0.002 })],
  // The sum is only just above 0. A report shows four digits, so no number here may need more.
  [coordinate([0.003], { height: 0.001, adjustment: -0.004005 }), coordinate([])],
  // The adjustments are so low that the sum would be 0, or negative.
  [coordinate([0.5], { height: 0.25, adjustment: -1 }), coordinate([], { height: 0.25 })],
  [coordinate([0.03], { adjustment: -0.1 }), coordinate([0, 0.04], { adjustment: 0.004 })],
];

export function drawCoordinate(random: Random): Coordinate {
  const time = (min: number, max: number) => random.between(min, max) / 1000;
  const position = Array.from({ length: 8 }, () => time(-200, 200));
  return coordinate(position, { height: time(1, 50), adjustment: time(-20, 20), error: time(10, 1500) });
}
