/**
 * Tests that two members at the same position are pushed apart in a random direction. At first, all members are at the
 * origin.
 */
import { type Coordinates, minHeight } from '@weekend/gossip';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { formatTime } from '../format.ts';
import { callApplyForce, coordinate, gap } from '../stage-calls.ts';
import { wrongHeight } from './force.ts';

const pushes = 200;

export const randomDirection: MilestoneTest<Coordinates> = (stage, { seed }) =>
  findMistake(() => {
    for (const [own, force] of [
      [coordinate([]), 0.01],
      [coordinate([0.03, -0.02], { height: 0.004, error: 0.5, adjustment: 0.002 }), -0.003],
    ] as const) {
      const push = [own, force, coordinate(own.vector)] as const;
      const random = new Random(seed, 'direction');
      const results = Array.from({ length: pushes }, () => {
        const moved = callApplyForce(stage, push, random.fork());
        check(gap(moved, callApplyForce(stage, push, random)) === 0, 'not-repeatable', { name: 'applyForce' });
        const lengths = { force: formatTime(Math.abs(force)), moved: formatTime(gap(moved, own)) };
        check(Math.abs(gap(moved, own) - Math.abs(force)) < 1e-5, 'not-pushed-apart', lengths);
        if (moved.height < minHeight) throw wrongHeight(push, moved.height, own.height);
        return moved.vector;
      });
      const axes = own.vector.filter((x, axis) => results.some((vector) => vector[axis] !== x)).length;
      check(axes === own.vector.length, 'too-few-directions', { pushes, axes });
    }
  });
