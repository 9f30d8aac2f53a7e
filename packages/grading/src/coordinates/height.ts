/**
 * Tests the height, which represents the access link of a member. This link is part of every path, so the height never falls below
 * a minimum.
 */

import { type Coordinate, type Coordinates, minHeight } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../find-mistake.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { drawCoordinate } from './distance.ts';
import { formatTime } from './format.ts';
import { callApplyForce, chooseWith, coordinate, forceCall } from './stage-calls.ts';

export const height: MilestoneTest<Coordinates> = (stage, { seed, seeds }) =>
  findMistake(() => {
    const own = coordinate([0.03], { height: 0.01 });
    const other = coordinate([0, 0.04], { height: 0.02 });
    for (const force of [0.01, -0.01, -0.05]) compare(stage, own, force, other);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'height');
      compare(stage, drawCoordinate(random), random.between(-200, 200) / 1000, drawCoordinate(random));
    }
  });

function compare(stage: Coordinates, own: Coordinate, force: number, other: Coordinate): void {
  const call = forceCall(own, force, other);
  const moved = callApplyForce(stage, own, force, other, chooseWith(new Random(1, 'height')));
  check(moved.height >= minHeight, 'height-too-low', { call, height: formatTime(moved.height) });
  const flat = Math.hypot(...own.vector.map((x, i) => x - (other.vector[i] as number)));
  const heights = own.height + other.height;
  const after = (length: number) => Math.max(own.height + (force * heights) / length, minHeight);
  // Accepts two results: Serf divides by the distance of the positions alone, and the paper by this distance plus both
  // heights.
  check(
    [flat, flat + heights].some((length) => Math.abs(moved.height - after(length)) < 1e-9),
    'wrong-height',
    {
      call,
      result: formatTime(moved.height),
      expected: formatTime(after(flat)),
    },
  );
}
