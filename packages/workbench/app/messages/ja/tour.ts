/** Texts of the first minute in the playground in Japanese. */
import type { Words } from '../en.ts';

export const tour: Words['tour'] = {
  title: '最初のステップ',
  steps: {
    watch: () =>
      'ステップ 1/3：選挙を見ましょう。円はサーバーです。タイマー（円弧）が切れたサーバーが、投票を求めます。',
    write: (leader) =>
      `ステップ 2/3：${leader} がリーダーです。キーを書き込んで、エントリがすべてのログに届く様子を見ましょう。`,
    kill: (leader) => `ステップ 3/3：書き込みを過半数が保存しました。${leader} が故障しても残るでしょうか。`,
    wait: () => 'ハートビートが止まりました。フォロワーが新しい選挙を始めます。',
    done: (leader) => `今は ${leader} がリーダーです。そのログで、あなたの書き込みを探してください。`,
  },
  start: '開始',
  write: 'キーを書き込む',
  kill: 'リーダーを停止する',
  next: 'このコードを自分で書く',
};
