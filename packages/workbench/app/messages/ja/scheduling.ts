/** Texts of the pictures for stage 12 in Japanese. */
import type { Words } from '../en.ts';

export const scheduling: Words['scheduling'] = {
  cell: {
    play: '再生',
    pause: '一時停止',
    slider: '届いたタスクの数',
    arrived: (shown, all) => `タスク ${shown} / ${all}`,
    policies: {
      random: 'ランダムなマシン',
      spread: '最も空いているマシン',
      pack: 'ビンパッキング（select）',
    },
    inUse: (used, all) => `${all} 台中 ${used} 台を使用`,
    waiting: (tasks) => `入らないタスク ${tasks} 個`,
    picture: (policy, used, waiting) => `${policy}：${used} 台を使用、入らないタスク ${waiting} 個`,
  },
  candidates: {
    x: 'タスクごとに比べるマシンの数',
    y: '使っているマシンの数',
    picture: (points) =>
      `使っているマシンの数：${points.map(({ candidates, used }) => `${candidates} 台を比べると ${used} 台`).join('、')}`,
  },
  sparrow: {
    policies: {
      random: 'ランダムなワーカー',
      perTask: 'タスクごとのサンプリング',
      batch: 'バッチサンプリング（probe、place）',
      late: '遅延バインディング（nextTask）',
      central: 'すべてのスロットを知るスケジューラー',
    },
    never: '終わらないジョブがあります',
  },
};
