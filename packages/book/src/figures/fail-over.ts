/** Draws how long a cluster has no leader after a crash, if messages travel over long distances (Raft dissertation, §9.4). */
import type { Language } from '../languages.ts';
import { type Figure, line, Plot, series, text } from './chart.ts';
import { runElection } from './elections.ts';

const elections = 1000;
const longest = 2000;

/** The results of the dissertation for five servers, a one-way delay of 30 to 40 ms, and election timeouts of 300 to 600 ms. */
export const dissertationResults = [
  { up: 4, mean: 475, colour: series(1) },
  { up: 3, mean: 650, colour: series(3) },
] as const;

const translations = {
  en: {
    x: 'milliseconds from the last heartbeat to the next leader',
    y: 'finished elections',
    cluster: (up: number, simulated: number, published: number) =>
      `${5 - up} of 5 failed: mean ${simulated} ms (dissertation ~${published})`,
  },
  ja: {
    x: '最後のハートビートから次のリーダーまでのミリ秒',
    y: '終わった選挙の割合',
    cluster: (up: number, simulated: number, published: number) =>
      `5 台中 ${5 - up} 台が故障：平均 ${simulated} ms（博士論文 約 ${published}）`,
  },
} satisfies Record<Language, unknown>;

export const failOver: Figure = {
  name: 'fail-over',
  draw(language) {
    const labels = translations[language];
    const plot = new Plot(
      { from: 0, to: longest, ticks: [0, 250, 500, 750, 1000, 1250, 1500, 1750, 2000], label: labels.x },
      { from: 0, to: 1, ticks: [0, 0.25, 0.5, 0.75, 1], label: labels.y, show: (share) => `${share * 100} %` },
    );
    return plot.draw(
      dissertationResults.flatMap(({ up, mean, colour }, place) => {
        const times = downtimes(up);
        const steps = times.flatMap((time, index) =>
          time <= longest ? [[time, (index + 1) / elections] as const] : [],
        );
        const key = plot.y(0.3) + place * 24;
        return [
          plot.curve([[0, 0], ...steps, [longest, steps.length / elections]], `stroke="${colour}" stroke-width="2"`),
          line(plot.x(mean), plot.y(0), plot.x(mean), plot.y(1), `stroke="${colour}" stroke-dasharray="4 4"`),
          line(plot.x(860), key - 4, plot.x(920), key - 4, `stroke="${colour}" stroke-width="3"`),
          text(plot.x(940), key, labels.cluster(up, Math.round(average(times)), mean)),
        ];
      }),
    );
  },
};

/** Returns the simulated times without a leader, sorted, if `up` of 5 nodes are running. */
export function downtimes(up: number): number[] {
  const options = { nodes: 5, workingNodes: up, delay: { min: 30, max: 40 }, delayFactor: 2 };
  return Array.from({ length: elections }, (_, seed) => runElection(seed, options).duration).sort((a, b) => a - b);
}

export const average = (numbers: readonly number[]): number =>
  numbers.reduce((sum, number) => sum + number, 0) / numbers.length;
