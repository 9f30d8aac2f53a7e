/** Plays the spread of news among many members, one protocol period per beat, beside a chart of the periods. */
import type { Picture, RumourPeriod } from '@weekend/lessons/scenes';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';
import { Player, type PlayerOptions } from '../film/player.tsx';
import './rumour.css';

type RumourPicture = Picture & { kind: 'rumour' };

export const Rumour: FunctionComponent<RumourPicture & PlayerOptions> = ({ memberCount, periods, ...options }) => {
  const w = words.value.pictures.rumour;
  return (
    <Player
      {...options}
      deciding={periods.length - 1}
      beats={periods.map(({ informed }, i) => ({ frameCount: 0, caption: w.caption(i, informed.length, memberCount) }))}
      draw={({ beat }) => (
        <div class="row rumour">
          <Ring memberCount={memberCount} periods={periods.slice(0, beat + 1)} />
          <table>
            <tbody>
              <tr>
                <th scope="row">{w.informed}</th>
                {periods.map(({ informed }, i) => (
                  <td key={i} class="informed-count">
                    {i <= beat && informed.length}
                    {i <= beat && <i style={{ height: `${(110 * informed.length) / memberCount}px` }} />}
                  </td>
                ))}
              </tr>
              <tr>
                <th scope="row">{w.period}</th>
                {periods.map((_, i) => (
                  <td key={i}>{i}</td>
                ))}
              </tr>
              <tr>
                <th scope="row">{w.sent}</th>
                {periods.map(({ sent }, i) => (
                  <td key={i}>{i > 0 && i <= beat && (sent / memberCount).toFixed(1)}</td>
                ))}
              </tr>
            </tbody>
          </table>
        </div>
      )}
    />
  );
};

/** A filled member knows the news. The lines show who told it, and those of the last period are stronger. */
const Ring: FunctionComponent<{ memberCount: number; periods: readonly RumourPeriod[] }> = ({
  memberCount,
  periods,
}) => {
  const placeOf = (member: number): [number, number] => {
    const angle = (2 * Math.PI * member) / memberCount;
    return [100 * Math.sin(angle), -100 * Math.cos(angle)];
  };
  const informed = periods.at(-1)?.informed ?? [];
  return (
    <svg viewBox="-112 -112 224 224" aria-hidden="true">
      {periods.flatMap(({ deliveries }, i) =>
        deliveries.map(([from, to]) => (
          <path
            key={to}
            class={i === periods.length - 1 ? 'latest' : undefined}
            pathLength={1}
            d={`M${placeOf(from)}L${placeOf(to)}`}
          />
        )),
      )}
      {Array.from({ length: memberCount }, (_, i) => (
        <g key={i} class={informed.includes(i) ? 'informed' : undefined} transform={`translate(${placeOf(i)})`}>
          <circle r={9.5} />
          <text y={4.5}>{i + 1}</text>
        </g>
      ))}
    </svg>
  );
};
