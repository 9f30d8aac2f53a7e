/** Tests that an uncertain member moves more, and that each measurement changes its uncertainty. */

import { type Coordinate, type Coordinates, maxError } from '@weekend/gossip';
import { copyPlainData, findDifference } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import { findMistake } from '../find-mistake.ts';
import type { MilestoneTest } from '../suite.ts';
import { check } from './check.ts';
import { drawCoordinate } from './distance.ts';
import { formatCoordinate, formatTime } from './format.ts';
import { gap } from './spring.ts';
import { callApplyForce, chooseWith, coordinate, Member } from './stage-calls.ts';

export const confidence: MilestoneTest<Coordinates> = (stage, { seed, seeds }) => {
  const story: string[] = [];
  const member = (own: Coordinate) => {
    story.length = 0;
    return new Member(stage, new Random(seed, 'confidence'), own, story);
  };
  return findMistake(() => {
    for (const seconds of [0.2, 0.05, 0.0002])
      compare(stage, member(coordinate([0.1])), coordinate([], { error: 0.5 }), seconds);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'confidence');
      compare(stage, member(drawCoordinate(random)), drawCoordinate(random), random.between(10, 900) / 1000);
    }
    for (const [own, other] of [
      [0, 0.3],
      [0.3, 0],
      [0.001, 0.002],
    ] as const)
      compare(stage, member(coordinate([0.1], { error: own })), coordinate([], { error: other }), 0.2);
    // With two errors of 0, any weight is accepted. The result must still be a coordinate.
    member(coordinate([0.1], { error: 0 })).measures('n2', coordinate([], { error: 0 }), 0.2);
    keepsAllInItsState(member);
  }, story);
};

/** Compares a first measurement with the task's formulas. Uses the student's `distance` and `applyForce`, which have their own milestones. */
function compare(stage: Coordinates, n1: Member, other: Coordinate, time: number): void {
  const own = copyPlainData(n1.own);
  const estimate = n1.estimates(other);
  const weight = own.error / (own.error + other.error);
  const force = 0.25 * weight * (time - estimate);
  const moved = callApplyForce(stage, own, force, other, chooseWith(new Random(1, 'confidence')));
  const error = Math.min(
    (Math.abs(estimate - time) / time) * 0.25 * weight + own.error * (1 - 0.25 * weight),
    maxError,
  );
  n1.measures('n2', other, time);

  const values = {
    own: formatCoordinate(own),
    estimate: formatTime(estimate),
    time: formatTime(time),
    weight: weight.toFixed(3),
  };
  const place = ({ vector, height }: Coordinate): string => formatCoordinate(coordinate(vector, { height }));
  const isInPlace = gap(n1.own, moved) + Math.abs(n1.own.height - moved.height) < 0.0001;
  check(isInPlace, 'wrong-move', {
    ...values,
    result: place(n1.own),
    expected: place(moved),
    force: formatTime(force),
  });
  check(Math.abs(n1.own.error - error) < 0.001, 'wrong-error', {
    ...values,
    result: n1.own.error.toFixed(3),
    expected: error.toFixed(3),
  });
}

type CreateMember = (own: Coordinate) => Member;

/** Fails if the student's code keeps the data of a member in global variables, because all members of a test share these. */
function keepsAllInItsState(member: CreateMember): void {
  const n1 = member(coordinate([0.1]));
  const before = copyPlainData(n1.state);
  const measureAll = () => {
    for (const seconds of [0.1, 0.3, 0.2, 0.25]) n1.measures('n2', coordinate([]), seconds);
    return copyPlainData(n1.own);
  };
  const first = measureAll();
  n1.state = before;
  check(findDifference(first, measureAll(), '') === undefined, 'not-repeatable');
}
