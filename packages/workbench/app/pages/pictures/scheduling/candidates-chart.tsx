/** Shows how many machines are in use, depending on the number of machines that `select` compares for each task. */
import { words } from '../../../messages/words.ts';
import type { CandidatesPicture } from './pictures.ts';

const width = 560;
const height = 300;
const left = 48;
const bottom = 44;

export const CandidatesChart = ({ machineCount, points }: CandidatesPicture) => {
  const w = words.value.scheduling.candidates;
  const least = Math.floor(Math.min(...points.map(({ used }) => used)) / 50) * 50;
  const x = (candidates: number) => left + (Math.log2(candidates) / Math.log2(machineCount)) * (width - left - 24);
  const y = (used: number) => 24 + ((machineCount - used) / (machineCount - least || 1)) * (height - bottom - 24);
  const ticks = Array.from({ length: 5 }, (_, i) => Math.round(least + (i * (machineCount - least)) / 4));
  return (
    <svg class="chart-picture" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={w.picture(points)}>
      {ticks.map((used) => (
        <g key={used}>
          <line class="grid" x1={left} x2={width - 16} y1={y(used)} y2={y(used)} />
          <text x={left - 8} y={y(used) + 4} text-anchor="end">
            {used}
          </text>
        </g>
      ))}
      <polyline class="curve" points={points.map(({ candidates, used }) => `${x(candidates)},${y(used)}`).join(' ')} />
      {points.map(({ candidates, used }) => (
        <g key={candidates}>
          <circle class="point" cx={x(candidates)} cy={y(used)} r={4} />
          <text x={x(candidates)} y={height - 24} text-anchor="middle">
            {candidates}
          </text>
        </g>
      ))}
      <text x={(left + width) / 2} y={height - 6} text-anchor="middle">
        {w.x}
      </text>
      <text x={4} y={12}>
        {w.y}
      </text>
    </svg>
  );
};
