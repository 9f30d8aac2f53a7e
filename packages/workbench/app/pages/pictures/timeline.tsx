/** Draws tasks, operations or values as bars on a time axis. */
import type { ComponentChildren, FunctionComponent } from 'preact';
import './pictures.css';

interface TimelineRow {
  label: string;
  /** A bar without an end was still running. */
  bars: readonly {
    from: number;
    to?: number | undefined;
    text?: string;
    colour?: string;
    fails?: boolean | undefined;
  }[];
  note?: string;
  isMarked?: boolean | undefined;
}

interface TimelineProps {
  rows: readonly TimelineRow[];
  start: number;
  end: number;
  /** The content of a row without bars. */
  empty?: ComponentChildren;
  /** The axis below the bars. */
  children?: ComponentChildren;
}

/** A bar that is shorter than this share of the axis has no room for its text. */
const minTextShare = 0.07;

export const Timeline: FunctionComponent<TimelineProps> = ({ rows, start, end, empty, children }) => {
  const percent = (duration: number): string => `${(100 * duration) / (end - start || 1)}%`;
  return (
    <table class="bar-table">
      <tbody>
        {rows.map(({ label, bars, note, isMarked }, row) => (
          <tr key={row} class={isMarked ? 'marked' : undefined}>
            <th scope="row">{label}</th>
            <td class="track">
              <div>
                {bars.length === 0 && empty}
                {bars.map(({ from, to, text, colour, fails }, i) => (
                  <i
                    key={i}
                    class={to === undefined ? 'open' : fails ? 'red' : colour}
                    style={{ left: percent(from - start), width: percent((to ?? end) - from) }}
                    title={text && `${from}–${to} ms: ${text}`}
                  >
                    {(to ?? end) - from > minTextShare * (end - start) && text}
                  </i>
                ))}
              </div>
            </td>
            {note && <td>{note}</td>}
          </tr>
        ))}
      </tbody>
      {children && (
        <tfoot>
          <tr>
            <td />
            <td>{children}</td>
          </tr>
        </tfoot>
      )}
    </table>
  );
};
