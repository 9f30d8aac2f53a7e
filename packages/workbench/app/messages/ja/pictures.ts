/** Texts of the pictures of a stage in Japanese. */
import type { Words } from '../en.ts';

export const pictures: Words['pictures'] = {
  title: 'コードの動きを見る',
  calculating: '計算しています…',
  notLoaded: 'ファイルを読み込めるようになると、図を表示します。',
  'not-written': 'この図に必要な関数が、まだ書かれていません。',
  'timed-out': 'コードが 30 秒以内に終わらなかったので、停止しました。',
  failed: (message) => `コードがエラーを投げました：${message}`,
  captions: {
    disk: '3 回の保存と、ディスク上のレコードです。保存が完了してよいのは、そのレコードの sync の後です。',
    crash: 'メンバー 9 が 0 秒の時点でクラッシュします。ほかのメンバーは、どう認識するでしょうか。',
    pause: 'メンバー 9 が 3 秒間停止します。',
    map: '20 のクラウドリージョンが、往復時間だけから自分の位置を求めます。',
    polynomial:
      '秘密 42 の 5 つのシェアです。101 を法とする曲線 42 + 3x + 4x² の上にあれば正しい値です。秘密はシェア 3 個で復元でき、2 個では足りません。',
    spread:
      'クラッシュを知っているメンバーの割合を、ラウンドごとに示します。破線は、同じ数のメンバーについて Serf のシミュレーターが示す予測です。1 ラウンドは、ここでは 1 秒、Serf では 0.2 秒です。',
    cell: '先に小さなタスクが届き、最後に、マシンを丸ごと使うタスクが 12 個届きます。',
    candidates: '400 台のマシンに、毎回同じタスクを置きます。タスクごとに何台を比べれば足りるでしょうか。',
    sparrow: '2,000 個のジョブの平均応答時間です。ジョブには、約 100 ms のタスクが 100 個あります。',
  },
  caller: '呼び出し側',
  store: 'ディスク',
  bars: { task: (number) => `タスク ${number}`, worker: (range) => `ワーカー ${range}`, operation: (text) => text },
  points: {
    start: '移動前：',
    other: '相手のメンバー：',
    share: 'シェア：',
    expected: '正しい値：',
    found: 'あなたの結果：',
  },
  machines: {
    resources: ['CPU', 'メモリ'],
    free: (resource, free, total) => `${resource}：空き ${free} / ${total}`,
    needs: (resource, amount) => `${resource}：${amount} 必要`,
  },
  map: 'リージョンの地図',
  recovered: (shares, secret) => `シェア ${shares} 個からの結果：${secret}`,
};
