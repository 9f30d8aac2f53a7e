/** Texts of the pictures of a stage in Japanese. */
import type { TranslatedWords } from '../en.ts';

export const pictures: TranslatedWords<'pictures'> = {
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
    waits: '待機中',
  },
  curve: { used: '使うマシンの数', compared: 'タスクごとに比べるマシンの数' },
  nothing: '何も起きません',
  time: '時間',
  disk: {
    events: {
      saved: () => '投票とエントリを保存',
      killed: () => 'プロセスが強制終了',
      power: () => '↯ 停電',
      torn: () => '↯ 書き込み中に停電',
      damaged: () => '↯ レコードが破損',
      restarted: () => 'ノードが再起動',
      closed: () => 'ログを閉じる',
      'saves-again': () => 'さらに保存が届く',
      saves: (count) => `保存が ${count} 件`,
      syncs: (count) => `ディスクの同期が ${count} 回`,
    },
    empty: 'ディスクは空です',
    states: { written: '書き込み済み', synced: '同期済み', cached: 'キャッシュのみ', damaged: '破損' },
    results: {
      vote: '投票を覚えています',
      'no-vote': '投票を忘れています',
      refused: '起動を拒否します',
      accepted: '受け付けてしまいます',
      rejected: '拒否します',
    },
  },
  rumour: {
    caption: (period, informed, all) =>
      period === 0
        ? 'この情報を知っているのは、メンバー 1 だけです。'
        : `${period} 周期後、${all} メンバーのうち ${informed} メンバーが知っています。`,
    informed: '知っているメンバー',
    period: '周期',
    sent: '1 メンバーあたりの送信数',
  },
  move: {
    inputs: { pings: 'ping の結果：', force: '力：', coordinate: '相手が送ってきた座標：' },
    own: 'あなたのメンバー',
    other: '相手のメンバー',
    was: '移動前：',
    parts: { line: '距離', height: '高さ' },
    estimate: (ms) => (ms === undefined ? '推定値なし' : `推定値：${ms} ms`),
    picture: (from, to) => `あなたのメンバーと相手の距離は、${from} ms から ${to} ms になりました。`,
  },
  map: 'リージョンの地図',
  onePoint: (count) => `${count} リージョンすべてが、この点にいます。`,
  bytes: {
    labels: {
      secret: '秘密',
      share: 'シェア',
      combined: '復元結果',
      refused: 'シェア',
      number: '普通の 200 · 100',
      product: 'multiply(200, 100)',
      quotient: 'それを 100 で割る',
    },
    refused: 'なし：split がエラーを投げます',
    tooLarge: '1 バイトに入りません',
  },
  polynomial: {
    recovered: (points, secret) => `${points} 点からは ${secret}`,
    unknown: '秘密 = ?',
  },
};
