/** Draws tasks or operations as bars on a time axis, one per row. A bar without an end was still running. */
import type { FunctionComponent } from 'preact';
import type { Bar } from '../../../../server/http-types.ts';

/** `end`: the end of the axis, for timelines that the reader compares. */
export const Timeline: FunctionComponent<{ bars: readonly Bar[]; unit: string; end?: number }> = (props) => {
  const { bars, unit } = props;
  const times = bars.flatMap(({ from, to = from }) => [from, to]);
  const start = props.end ? 0 : Math.min(...times);
  // The last part of the axis is for the bars that have no end.
  const length = ((props.end ?? Math.max(...times)) - start || 1) * (bars.some(({ to }) => to === undefined) ? 1.2 : 1);
  const percent = (duration: number): string => `${(100 * duration) / length}%`;
  return (
    <table class="bar-table">
      <tbody>
        {bars.map(({ label, from, to, fails, isMarked }, i) => (
          <tr key={i} class={isMarked ? 'marked' : undefined}>
            <th scope="row">{label}</th>
            <td class="track">
              <i
                class={to === undefined ? 'open' : fails ? 'fails' : undefined}
                style={{ marginLeft: percent(from - start), width: percent((to ?? start + length) - from) }}
              />
            </td>
            <td>
              {from}–{to ?? '…'} {unit} {fails && '✘'}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
};
