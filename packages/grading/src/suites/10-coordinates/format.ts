/** Shows coordinates and times in the reports of this stage. */

import { type Coordinate, initialCoordinates, maxError } from '@weekend/gossip';
import type { FailingInput, Point } from '../../failures/failing-input.ts';
import type { Fields } from './texts/values.ts';

/** Returns, for example, `12.5 ms`. Times are seconds in the code, and milliseconds in the reports. */
export const formatTime = (seconds: unknown, digits = 4): string =>
  typeof seconds === 'number' && Number.isFinite(seconds) ? `${round(seconds * 1000, digits)} ms` : String(seconds);

/** Returns, for example, `(30, 0, 40) ms, height 2 ms`. Leaves out zeros at the end, the smallest height and the largest error. */
export function formatCoordinate({ vector, height, error, adjustment }: Coordinate): string {
  const parts = [
    formatPosition(vector),
    ...(vector.length === dimensions ? [] : [`${vector.length} dimensions`]),
    ...(height <= 0.0001 ? [] : [`height ${formatTime(height)}`]),
    ...(error === maxError ? [] : [`error ${round(error)}`]),
    ...(adjustment === 0 ? [] : [`adjustment ${formatTime(adjustment)}`]),
  ];
  return parts.join(', ');
}

export function formatPosition(vector: readonly number[]): string {
  const last = vector.findLastIndex((x) => x !== 0);
  const shown = vector.length === dimensions ? vector.slice(0, Math.max(last + 1, 2)) : vector;
  return `(${shown.map(roundAxis).join(', ')}) ms`;
}

/** Converts a position on one axis from seconds to rounded milliseconds. */
const roundAxis = (x: number): number => round(x * 1000, Math.abs(x) < 0.1 ? 4 : 5);

/** Returns the map of a wrong move, in milliseconds. A flat map cannot show a third dimension or a wrong height. */
export function mapOf(places: {
  start: Coordinate;
  other?: Coordinate;
  expected: Coordinate;
  found: Coordinate;
}): FailingInput | undefined {
  const points = Object.entries(places).map(
    ([
      role,
      {
        vector: [x = 0, y = 0],
      },
    ]) => ({ x: roundAxis(x), y: roundAxis(y), role: role as Point['role'] }),
  );
  const [expected, found] = ['expected', 'found'].map((role) => points.find((point) => point.role === role));
  const isFlat = Object.values(places).every(({ vector }) => vector.slice(2).every((x) => x === 0));
  return isFlat && (found?.x !== expected?.x || found?.y !== expected?.y) ? { kind: 'points', points } : undefined;
}

export const formatFields = ({ vector, height, error, adjustment }: Coordinate): Fields => ({
  position: formatPosition(vector),
  height: formatTime(height),
  error: `${round(error)}`,
  adjustment: formatTime(adjustment),
});

export const dimensions = initialCoordinates().own.vector.length;

export const round = (value: number, digits = 4): number => Number(value.toPrecision(digits));
