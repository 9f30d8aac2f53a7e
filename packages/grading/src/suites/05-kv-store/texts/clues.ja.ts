/** What the leader's state shows about a request without a reply, and the hint for it, in Japanese. */

export const clues = {
  'several-reads': {
    fact: '複数の読み取りが同時に待っていました。',
    hint: 'どの読み取りも `state.kv.reads` に入りますか。要素を取り除くのはどの行で、そのすべてに返信していますか。',
  },
  'several-writes': {
    fact: '複数の書き込みが同時に待っていました。',
    hint: '`onRequest` はすべての書き込みを `propose` に渡していますか。1 つ追加したり、1 つに答えたりするとき、`state.kv.writes` のほかの要素はどうなりますか。',
  },
  'lost-round': {
    fact: 'ネットワークで `ConfirmLeader` かその応答が失われましたが、リーダーは再送しませんでした。',
    hint: '`onConfirmTimeout` はタイマー `confirm` をもう一度設定し、進行中のラウンドのメッセージを再送していますか。',
  },
  'confirmed-round': {
    fact: 'この読み取りの `round` は確認済みですが、読み取りはまだ `state.kv.reads` に残っています。',
    hint: '読み取りに答えられるようになるのは、過半数がラウンドを確認したときか、その後の `apply` のときです。どちらの場所でも、答えられる読み取りすべてに答えていますか。',
  },
  'unapplied-index': {
    fact: 'この読み取りの `round` は確認済みですが、`readIndex` が `state.lastApplied` より大きいままです。',
    hint: '`readIndex` は、読み取りが届いた時点でログにあったエントリのインデックスですか。',
  },
  'open-round': {
    fact: 'この読み取りの `round` は、まだ `state.kv.confirmed` より大きいままです。',
    hint: 'このラウンドを追ってください。タイマー `confirm` で始まりますか。ほかのノードは応答しますか。リーダーはいつ過半数と判断しますか。',
  },
};
