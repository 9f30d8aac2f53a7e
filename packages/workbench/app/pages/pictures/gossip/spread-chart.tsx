/**
 * Shows how many members know about a crash after each round, and the curve of Serf's own convergence simulator for comparison.
 */
import { words } from '../../../messages/words.ts';
import { frameTime, memberCount, type Recording } from './recording.ts';

const width = 560;
const height = 300;
const left = 48;
const bottom = 44;
const rounds = 10;
const period = 1_000;

export const SpreadChart = ({ subject, frames }: Recording) => {
  const w = words.value.gossip.spread;
  const counts = frames.map(
    ({ opinions }) => opinions.filter((opinion, i) => i !== subject && opinion !== 'alive').length,
  );
  const first = counts.findIndex((count) => count > 0);
  const measured = Array.from({ length: rounds + 1 }, (_, round) => {
    const count = counts[Math.min(first + (round * period) / frameTime, counts.length - 1)] ?? 0;
    return count / (memberCount - 1);
  });
  const serf = measured.map((_, round) => serfCurve(round));
  const x = (round: number) => left + (round / rounds) * (width - left - 24);
  const y = (share: number) => 24 + (1 - share) * (height - bottom - 24);
  const points = (shares: readonly number[]) => shares.map((share, round) => `${x(round)},${y(share)}`).join(' ');
  return (
    <svg class="gossip-chart" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={w.picture(measured)}>
      {[0, 0.5, 1].map((share) => (
        <g key={share}>
          <line class="grid" x1={left} x2={width - 16} y1={y(share)} y2={y(share)} />
          <text x={left - 8} y={y(share) + 4} text-anchor="end">
            {`${100 * share} %`}
          </text>
        </g>
      ))}
      {measured.map((_, round) => (
        <text key={round} x={x(round)} y={height - 24} text-anchor="middle">
          {round}
        </text>
      ))}
      <polyline class="serf" points={points(serf)} />
      <polyline class="measured" points={points(measured)} />
      <text x={(left + width) / 2} y={height - 6} text-anchor="middle">
        {w.x}
      </text>
    </svg>
  );
};

/**
 * Returns the share of informed members after a round. Formula from serf.io/docs/internals/simulator, with the default fan-out
 * of 3 and no message loss.
 */
function serfCurve(round: number): number {
  const contact = (3 / memberCount) * 0.5;
  return 1 / (1 + (memberCount + 1) * Math.exp(-contact * memberCount * round));
}
