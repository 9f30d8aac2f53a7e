/** Shows coordinates and times in the reports of this stage. */
import { type Coordinate, initialCoordinates, maxError } from '@weekend/gossip';

/** Returns, for example, `12.5 ms`. Times are seconds in the code, and milliseconds in the reports. */
export const formatTime = (seconds: unknown): string =>
  typeof seconds === 'number' && Number.isFinite(seconds) ? `${round(seconds * 1000)} ms` : String(seconds);

/** Returns, for example, `(30, 0, 40) ms, height 2 ms`. Leaves out zeros at the end, the smallest height and the largest error. */
export function formatCoordinate({ vector, height, error, adjustment }: Coordinate): string {
  const last = vector.findLastIndex((x) => x !== 0);
  const shown = vector.length === dimensions ? vector.slice(0, Math.max(last + 1, 2)) : vector;
  const parts = [
    `(${shown.map((x) => (Number.isFinite(x) ? round(x * 1000) : x)).join(', ')}) ms`,
    ...(vector.length === dimensions ? [] : [`${vector.length} dimensions`]),
    ...(height <= 0.0001 ? [] : [`height ${formatTime(height)}`]),
    ...(error === maxError ? [] : [`error ${round(error)}`]),
    ...(adjustment === 0 ? [] : [`adjustment ${formatTime(adjustment)}`]),
  ];
  return parts.join(', ');
}

export const dimensions = initialCoordinates().own.vector.length;

const round = (value: number): number => Number(value.toPrecision(4));
