/** Draws tasks or requests as bars on a time axis. */
import type { FunctionComponent } from 'preact';

export interface Bar {
  lane: string;
  /** In milliseconds. */
  from: number;
  to: number;
  label: string;
}

/** The length of the time axis in milliseconds. All timelines have the same one, so that they can be compared. */
const duration = 1000;

export const Timeline: FunctionComponent<{ bars: readonly Bar[] }> = ({ bars }) => {
  const lanes = [...new Set(bars.map(({ lane }) => lane))].sort();
  const laneHeight = bars.some(({ label }) => label) ? 36 : 17;
  const x = (time: number): number => 30 + (time / duration) * 440;
  const y = (lane: string): number => (lanes.indexOf(lane) + 1) * laneHeight;
  const bottom = lanes.length * laneHeight + 4;
  const description = bars.map(({ lane, from, to, label }) => `${lane} ${label} ${from}–${to} ms`).join(', ');
  return (
    <svg class="bars" viewBox={`0 0 500 ${bottom + 16}`} role="img" aria-label={description}>
      {[0, 0.25, 0.5, 0.75, 1]
        .map((share) => share * duration)
        .map((time) => (
          <g key={time}>
            <line x1={x(time)} x2={x(time)} y2={bottom} />
            <text x={x(time)} y={bottom + 13} text-anchor="middle">
              {time} ms
            </text>
          </g>
        ))}
      {lanes.map((lane) => (
        <text key={lane} y={y(lane) - 2}>
          {lane}
        </text>
      ))}
      {bars.map(({ lane, from, to, label }, i) => (
        <g key={i} class={`term-${lanes.indexOf(lane) + 1}`}>
          <rect x={x(from)} y={y(lane) - 12} width={Math.max(4, x(to) - x(from))} height={12} rx={3} />
          <text x={x(from)} y={y(lane) - 17}>
            {label}
          </text>
        </g>
      ))}
    </svg>
  );
};
