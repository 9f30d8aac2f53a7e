/** Draws a polynomial modulo a prime, with the shares and the secrets that the student's code has calculated. */
import { Plot, series, text, withoutStyle } from '@weekend/book/chart';
import type { FunctionComponent } from 'preact';
import { words } from '../../../messages/words.ts';
import { Scroller } from '../../../scroller.tsx';
import { coefficients, prime, type Shares } from './experiment.ts';

const plot = new Plot(
  { from: 0, to: 5, ticks: [0, 1, 2, 3, 4, 5], label: 'x' },
  { from: 0, to: prime, ticks: [0, 25, 50, 75, 100], label: 'y' },
);

const valueAt = (x: number): number => coefficients.reduce((sum, factor, power) => sum + factor * x ** power, 0);

/** The parts of the curve. A new part begins at 0 whenever the value reaches the prime. */
const parts = Map.groupBy(
  Array.from({ length: 201 }, (_, i) => i / 40),
  (x) => Math.floor(valueAt(x) / prime),
);

export const Polynomial: FunctionComponent<Shares> = ({ points, fromTwo, fromThree }) => {
  const { recovered } = words.value.pictures;
  const secret = (count: number, y: number, colour: string): string[] => [
    ...plot.dots([[0, y]], colour),
    text(plot.x(0) + 10, plot.y(y) + 17, recovered(count, y)),
  ];
  const drawing = plot.draw([
    ...[...parts.values()].map((part) =>
      plot.curve(
        part.map((x) => [x, valueAt(x) % prime]),
        'stroke="var(--diagram-muted)"',
      ),
    ),
    ...plot.dots(
      points.map(({ x, y }) => [x, y]),
      series(1),
    ),
    ...secret(3, fromThree, series(2)),
    ...secret(2, fromTwo, series(3)),
  ]);
  return <Scroller class="drawing" label={recovered(3, fromThree)} drawing={withoutStyle(drawing)} />;
};
