/** Draws the input with which a milestone has failed. */
import type { FunctionComponent } from 'preact';
import type { FailingInput, Point, Resources, Side } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { InlineCode } from '../parts/inline-code.tsx';
import { Timeline } from './timeline.tsx';

/** `lines`: the events of the failure in the reader's language. */
export const InputPicture: FunctionComponent<{ input: FailingInput; lines: readonly string[] }> = ({
  input,
  lines,
}) => {
  switch (input.kind) {
    case 'timeline':
      return <Bars {...input} />;
    case 'records':
      return <Records rows={lines.map((text, i) => ({ text, side: input.sides[i] }))} />;
    case 'points':
      return <Points points={input.points} />;
    case 'machines':
      return <Machines rows={input.rows} call={input.call} />;
    default:
      return input satisfies never;
  }
};

const Bars: FunctionComponent<FailingInput & { kind: 'timeline' }> = ({ subject, bars }) => {
  const unit = subject === 'operation' ? '' : 'ms';
  const rows = bars.map(({ label, isMarked, ...bar }) => ({
    label: words.value.pictures.bars[subject](label),
    bars: [bar],
    note: `${bar.from}–${bar.to ?? '…'} ${unit} ${bar.fails ? '✘' : ''}`,
    isMarked,
  }));
  const times = bars.flatMap(({ from, to = from }) => [from, to]);
  const [start, last] = [Math.min(...times), Math.max(...times)];
  // The last part of the axis is for the bars that have no end.
  const room = bars.some(({ to }) => to === undefined) ? 0.2 * (last - start || 1) : 0;
  return <Timeline rows={rows} start={start} end={last + room} />;
};

const symbols: Record<Point['role'], string> = { start: '●', other: '■', share: '●', expected: '◯', found: '✘' };

/** The labels are in a legend, because points can be close to each other. */
const Points: FunctionComponent<{ points: readonly Point[] }> = ({ points }) => {
  const scale = (axis: 'x' | 'y', size: number): ((value: number) => number) => {
    const values = [0, ...points.map((point) => point[axis])];
    const [min, max] = [Math.min(...values), Math.max(...values)];
    return (value) => 15 + (size - 30) * (max > min ? (value - min) / (max - min) : 0.5);
  };
  const [x, up] = [scale('x', 400), scale('y', 170)];
  return (
    <div class="row points">
      <svg viewBox="0 0 400 170" aria-hidden="true">
        <path d={`M0 ${170 - up(0)}H400M${x(0)} 0V170`} />
        {points.map((point, i) => (
          <text key={i} class={point.role} x={x(point.x)} y={170 - up(point.y)}>
            {symbols[point.role]}
          </text>
        ))}
      </svg>
      <div class="points-legend">
        {[...Map.groupBy(points, ({ role }) => role)].map(([role, group]) => (
          <p key={role} class={role}>
            {symbols[role]} {words.value.pictures.points[role]} {group.map(({ x, y }) => `(${x}, ${y})`).join(' ')}
          </p>
        ))}
      </div>
    </div>
  );
};

/** The free part of a machine and the demand of a task have the same scale, so the reader sees whether the task fits. */
const Machines: FunctionComponent<{ rows: readonly Resources[]; call: string }> = ({ rows, call }) => {
  const w = words.value.pictures.machines;
  const percent = (amount: number, resource: number): string =>
    `${(100 * amount) / (Math.max(...rows.map(({ amounts, totals = amounts }) => totals[resource] ?? 0)) || 1)}%`;
  return (
    <table class="bar-table machines">
      <caption>
        <code>{call}</code>
      </caption>
      <tbody>
        {rows.map(({ id, amounts, totals, note, isMarked }) => (
          <tr key={id} class={isMarked ? 'marked' : undefined}>
            <th scope="row">
              {id} <small>{note}</small>
            </th>
            {amounts.map((amount, i) => (
              <td key={i}>
                {totals ? w.free(w.resources[i] ?? '', amount, totals[i] ?? 0) : w.needs(w.resources[i] ?? '', amount)}
                <div>
                  <i class={totals && 'free'} style={{ width: percent(amount, i) }} />
                  {totals && <i class="used" style={{ width: percent((totals[i] ?? 0) - amount, i) }} />}
                </div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
};

/** Shows the calls of a log store on the left, its records on the disk on the right, and crashes across both. */
const Records: FunctionComponent<{ rows: readonly { side: Side | undefined; text: string }[] }> = ({ rows }) => (
  <div class="records">
    <p class="quiet">
      <span>{words.value.pictures.caller}</span> <span>{words.value.pictures.store}</span>
    </p>
    <ol class="bare-list">
      {rows.map(({ side, text }, i) => (
        <li key={i} class={side}>
          <InlineCode text={text} />
        </li>
      ))}
    </ol>
  </div>
);
