/** Mistakes of the state machine, in Japanese. */
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { store as en } from './store.en.ts';

export const store: MistakesTranslation<typeof en> = {
  'wrong-pairs': ({ request, found, expected, hasSessions }) => ({
    found: `\`${request}\` の結果は ${found} でした。`,
    expected: `${expected} です。`,
    ...(!hasSessions && {
      hint: '2 つの結果をフィールドごとに比べてください。`apply` の扱いが違う書き込みはどれですか。それとも、読み取りが別のキーを選んでいますか。',
    }),
  }),
  'wrong-index': ({ request, found, expected, source }) => ({
    found: `\`${request}\` が返したインデックスは ${found} でした。`,
    expected: `${sources[source]}のインデックス ${expected} です。`,
    hint: 'この結果を最後に変えたエントリはどれですか。削除は数え、何も変えないエントリは数えません。そのインデックスをどこで保存し、どこで読みますか。',
    instead: `index ${expected}`,
  }),
  'index-decreased': ({ request, before, after }) => ({
    found: `\`${request}\` のインデックスは ${before} でしたが、その後の書き込みで ${after} になりました。`,
    expected: 'インデックスは減りません。減ると、監視しているクライアントが変更を見落とします。',
  }),
  'wrong-cas': ({ write, before, after, expected }) => ({
    found: `${before ?? 'キー foo がない'}状態で \`${write}\` を適用すると、${after ?? 'キー foo がない状態'}になりました。`,
    expected: `${expected ?? 'キー foo がない状態'}になります。\`cas\` 付きの書き込みが成功するのは、キーの \`modifyIndex\` と等しいとき（キーがなければ 0 のとき）だけです。`,
  }),
  'refused-write-changed-data': ({ pairs, index }) => ({
    found: `インデックス 1 で \`put foo=a\` を適用した後、\`cas\` の一致しない書き込みを 4 つ適用しました。すべてのキーの一覧は ${pairs}、インデックスは ${index} になっています。`,
    expected: 'このような書き込みは何も変えないので、ペアもインデックスも元のままです。',
    hint: 'put も delete も、ペアやインデックスを変える前に `cas` を確認していますか。',
  }),
  'data-differs': ({ first, second, applied, field }) => ({
    found: `${first} と ${second} は同じ ${applied} 個のエントリを適用しましたが、\`${field}\` が違います。`,
    expected: '`state.kv.machine` の内容を決めるのはログだけなので、同じデータになります。',
    rule: 'Raft §2：複製された状態機械',
    hint: 'このフィールドに、ログにない値を使いましたか。時計、乱数、ノードの役割などです。',
  }),
  'applied-unequally': ({ ms }) => ({
    found: `ネットワークは ${ms} ms の間正常でしたが、適用したエントリの数がノードによって違います。`,
    expected:
      '同じ数になります。フレームワークが `state.lastApplied` で数えるので、このフィールドは変更しないでください。',
  }),
};

const sources = {
  pair: 'このキーの最後の変更',
  prefix: 'このプレフィックスの最後の変更',
  store: 'ストアの最後の変更',
};
