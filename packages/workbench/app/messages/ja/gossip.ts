/** Texts of the pictures for stage 09 in Japanese. */
import type { Words } from '../en.ts';

export const gossip: Words['gossip'] = {
  ring: {
    play: '再生',
    pause: '一時停止',
    slider: '時刻',
    seconds: (seconds) => `${seconds.toFixed(1)} 秒`,
    opinions: {
      alive: (count) => `alive：${count}`,
      suspect: (count) => `suspect：${count}`,
      dead: (count) => `dead：${count}`,
    },
    picture: (alive, suspect, dead) =>
      `メンバー 9 の状態：${alive} のメンバーは alive、${suspect} は suspect、${dead} は dead と認識しています。線は、メンバー 9 についてのメッセージです。`,
  },
  spread: {
    x: '最初に疑われてからのラウンド数',
    picture: (shares) =>
      `クラッシュを知っているメンバーの割合：${shares.map((share, round) => `ラウンド ${round} の後 ${Math.round(100 * share)} %`).join('、')}`,
  },
};
