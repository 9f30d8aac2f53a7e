/**
 * Tests that two members at the same position are pushed apart in a random direction. At first, all members are at the
 * origin.
 */
import type { Coordinate, Coordinates } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../find-mistake.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { formatTime } from './format.ts';
import { callApplyForce, chooseWith, coordinate } from './stage-calls.ts';

const pushes = 200;

export const randomDirection: MilestoneTest<Coordinates> = (stage, { seed }) =>
  findMistake(() => {
    for (const [place, force] of [
      [coordinate([]), 0.01],
      [coordinate([0.03, -0.02], { height: 0.004 }), -0.003],
    ] as const) {
      const random = new Random(seed, 'direction');
      const moves = Array.from({ length: pushes }, () => {
        const moved = push(stage, place, force, random.fork());
        const again = push(stage, place, force, random);
        check(lengthOf(difference(moved, again)) === 0, 'random-not-from-choose');
        return difference(moved, place);
      });
      for (const move of moves)
        check(Math.abs(lengthOf(move) - Math.abs(force)) < 1e-5, 'not-pushed-apart', {
          force: formatTime(Math.abs(force)),
          moved: formatTime(lengthOf(move)),
        });
      const axes = place.vector.filter((_, axis) => moves.some((move) => move[axis] !== 0)).length;
      check(axes === place.vector.length, 'too-few-directions', { pushes, axes, dimensions: place.vector.length });
    }
  });

const push = (stage: Coordinates, place: Coordinate, force: number, random: Random): Coordinate =>
  callApplyForce(stage, place, force, place, chooseWith(random));

const difference = (a: Coordinate, b: Coordinate): number[] => a.vector.map((x, i) => x - (b.vector[i] as number));

const lengthOf = (vector: readonly number[]): number => Math.hypot(...vector);
