/** The texts of the table and the chart, in English and Japanese. */

export type Language = 'en' | 'ja';

interface SpeedUpTexts {
  /** The column titles, aligned for a terminal. A Japanese character is two columns wide. */
  header: string;
  /** `limit`: the speed-up with unlimited workers, or undefined if it has no limit. */
  conclusion(share: string, limit: string | undefined): string;
  legend(processors: number): string;
  title(share: string): string;
  xAxis(processors: number): string;
  yAxis: string;
}

export const texts: Readonly<Record<Language, SpeedUpTexts>> = {
  en: {
    header: 'workers      time  speed-up   Amdahl',
    conclusion: (share, limit) =>
      `This fits P = ${share}: with more workers, the speed-up ${limit ? `is at most ${limit}` : 'has no limit'}.`,
    legend: (processors) =>
      `● measured   · Amdahl for that P   on ${processors} ${processors === 1 ? 'processor' : 'processors'}`,
    title: (share) => `Speed-up of countPrimesOn: it fits P = ${share}`,
    xAxis: (processors) => `workers (processors: ${processors})`,
    yAxis: 'times faster',
  },
  ja: {
    header: ' 並列数      時間  速度向上   理論値',
    conclusion: (share, limit) =>
      `P = ${share} に相当します。ワーカーを増やしたときの速度向上${limit ? `は最大 ${limit} 倍です` : 'に上限はありません'}。`,
    legend: (processors) => `● 測定値   · アムダールの法則による理論値   プロセッサー ${processors} 個`,
    title: (share) => `countPrimesOn の速度向上：P = ${share} に相当`,
    xAxis: (processors) => `ワーカー数（プロセッサー ${processors} 個）`,
    yAxis: '速度向上（倍）',
  },
};
