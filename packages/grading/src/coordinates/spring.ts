/**
 * Tests that a force moves a coordinate away from another one, or towards it if the force is negative. The coordinate moves along
 * the line between the two, and the force is the length of this move.
 */

import { type Coordinate, type Coordinates, minHeight } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../find-mistake.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { drawCoordinate } from './distance.ts';
import { formatCoordinate } from './format.ts';
import { callApplyForce, chooseWith, coordinate, forceCall } from './stage-calls.ts';

export const spring: MilestoneTest<Coordinates> = (stage, { seed, seeds }) =>
  findMistake(() => {
    compare(stage, coordinate([]), 0.02, coordinate([0, 0, 0.05]));
    compare(stage, coordinate([0.03]), 0.01, coordinate([0, 0.04]));
    compare(stage, coordinate([0.03]), -0.01, coordinate([0, 0.04]));
    compare(stage, coordinate([0.03]), 0, coordinate([0, 0.04]));
    compare(stage, coordinate([0.0005]), -0.001, coordinate([]));
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'spring');
      const position = (): Coordinate => ({ ...drawCoordinate(random), height: minHeight });
      compare(stage, position(), random.between(-50, 50) / 1000, position());
    }
  });

function compare(stage: Coordinates, own: Coordinate, force: number, other: Coordinate): void {
  const moved = callApplyForce(stage, own, force, other, chooseWith(new Random(1, 'spring')));
  const difference = own.vector.map((x, i) => x - (other.vector[i] as number));
  const length = Math.hypot(...difference);
  const after = (step: number): Coordinate => ({
    ...own,
    vector: own.vector.map((x, i) => x + (difference[i] as number) * step),
  });
  const expected = after(force / length);
  const isAt = (place: Coordinate) => gap(moved, place) < tolerance;
  check(isAt(expected), 'wrong-position', {
    call: forceCall(own, force, other),
    result: formatCoordinate(coordinate(moved.vector)),
    expected: formatCoordinate(coordinate(expected.vector)),
    cause: isAt(after(-force / length)) ? 'opposite' : isAt(after(force)) ? 'not-a-unit' : 'unknown',
  });
  check(moved.error === own.error && moved.adjustment === own.adjustment, 'other-field-changed', {
    call: forceCall(own, force, other),
  });
}

/**
 * The accepted difference between two positions. It allows both ways to calculate the direction: the paper divides by a
 * distance that includes the heights, and Serf by one without them.
 */
const tolerance = 0.0001;

export const gap = (a: Coordinate, b: Coordinate): number =>
  Math.hypot(...a.vector.map((x, i) => x - (b.vector[i] as number)));
