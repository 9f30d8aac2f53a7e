/**
 * Tests that impossible measurements are ignored. Otherwise, one broken member would spoil the coordinates of all
 * others.
 */
import type { Coordinate, Coordinates } from '@weekend/gossip';
import { copyPlainData, findDifference } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { formatTime } from '../format.ts';
import { coordinate, findInvalidField, Member } from '../stage-calls.ts';

const other = coordinate([], { error: 0.1 });
const time = 0.1;

export const invalidData: MilestoneTest<Coordinates> = (stage, { seed }) =>
  findMistake(() => {
    const n1 = new Member(stage, new Random(seed, 'invalid'), coordinate([time], { error: 0.1 }));
    for (let i = 0; i < 5; i++) n1.measures('n2', other, time);
    for (const seconds of [-0.001, -1, 10.001, 3600, Number.NaN, Number.POSITIVE_INFINITY]) ignores(n1, other, seconds);
    for (const broken of brokenCoordinates) ignores(n1, broken, 0.3);
    for (const seconds of [0, 10]) {
      const before = copyPlainData(n1.own);
      n1.measures(`n${3 + seconds}`, other, seconds);
      check(findDifference(before, n1.own, '') !== undefined, 'valid-ignored', { time: formatTime(seconds) });
    }
  });

const brokenCoordinates: readonly Coordinate[] = [
  ...[Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY].flatMap((value) => [
    ...[0, 3, 7].map((axis) => ({ ...other, vector: other.vector.with(axis, value) })),
    ...['height', 'error', 'adjustment'].map((field) => ({ ...other, [field]: value })),
  ]),
  ...[3, 0, 7, 9].map((length) => ({ ...other, vector: Array.from({ length }, () => 0) })),
];

function ignores(member: Member, sent: Coordinate, seconds: number): void {
  const stored = (): unknown => [member.own, member.state.latencies, member.state.adjustmentSamples];
  const before = copyPlainData(stored());
  const { field, value = `${seconds}` } = findInvalidField(sent) ?? {};
  const invalid = { field: field ? `other.${field}` : 'seconds', value };
  member.measures('n2', sent, seconds, () =>
    check(findDifference(before, stored(), '') === undefined, 'invalid-stored', invalid),
  );
}
