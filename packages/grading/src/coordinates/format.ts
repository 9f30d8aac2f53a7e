/** Shows coordinates and times in the reports of this stage. */
import { type Coordinate, initialCoordinates, maxError } from '@weekend/gossip';
import type { Fields } from './texts/values.ts';

/** Returns, for example, `12.5 ms`. Times are seconds in the code, and milliseconds in the reports. */
export const formatTime = (seconds: unknown): string =>
  typeof seconds === 'number' && Number.isFinite(seconds) ? `${round(seconds * 1000)} ms` : String(seconds);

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
  return `(${shown.map((x) => round(x * 1000, Math.abs(x) < 0.1 ? 4 : 5)).join(', ')}) ms`;
}

export const formatFields = ({ vector, height, error, adjustment }: Coordinate): Fields => ({
  position: formatPosition(vector),
  height: formatTime(height),
  error: `${round(error)}`,
  adjustment: formatTime(adjustment),
});

export const dimensions = initialCoordinates().own.vector.length;

export const round = (value: number, digits = 4): number => Number(value.toPrecision(digits));
