/** The messages about mistakes of leaders and clusters, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { noOpHint, repliedTwice, withLeaseHint } from './clients.ja.ts';
import type { leaders as en, Situation } from './leaders.en.ts';

export const leaders: MistakesTranslation<typeof en> = {
  'no-election': ({ nodes }) => ({
    found: `${nodes} は何度も選挙を始め、すべての票を得ましたが、リーダーがいません。`,
    expected: 'すべての票を得たノードは、リーダーになります。',
    hint: 'このテストの選挙は模範解答です。あなたのコードは、どこで `role`、`currentTerm`、`log` を変えていますか。',
  }),
  'unsure-write-refused': ({ node, write, reply, ...details }) => ({
    found: `${node} は \`${write}\` を追加した後、\`not-leader\` を返信しました。しかし、クラスターはこの書き込みをコミットしました。`,
    expected:
      '`unknown` を返信します。`not-leader` は、今回届いたリクエストがストアを決して変更しないことを約束します。',
    hint: '`onDeposed` などで、待っている書き込みに何を返信していますか。',
    ...repliedTwice({ node, ...details }, reply, 'writes'),
  }),
  'lost-write-confirmed': ({ node, write, reply, ...details }) => ({
    found: `リーダー ${node} は \`${write}\` を追加しましたが、コミットしていません。その後 ${node} はリーダーでなくなりました。クライアントへの返信は ${reply} でした。`,
    expected: '次のリーダーがこのエントリを置き換えることがあるので、`unknown` を返信します。',
    hint: '`onDeposed` は待っている書き込みに何を返信しますか。`state.kv.writes` を空にしていますか。',
    ...repliedTwice({ node, ...details }, reply, 'writes'),
  }),
  'unknown-write-confirmed': ({ node, client, id, index }) => ({
    found: `${node} は ${client} に、書き込み ${id} がインデックス ${index} で適用されたと伝えましたが、その書き込みを含むコミット済みのエントリはありません。`,
    expected:
      '`written` は、この書き込みがコミットされてから返信します。それまでは、書き込みが失われることがあります。',
    hint: 'この返信は、どのハンドラーが、どのエントリについて送りましたか。`propose` にリクエストの `id` を渡していますか。',
    rule: 'Raft §5.3、§8',
  }),
  'copy-executed': ({ node, client, id, index, first }) => ({
    found: `${node} は ${client} に、書き込み ${id} がインデックス ${index} で適用されたと伝えましたが、すでにインデックス ${first} で適用されています。`,
    expected: '書き込みは 1 回だけ実行されるので、最初と同じ返信をします。',
    rule: 'Raft §8：exactly-once',
  }),
  'outdated-read': ({ node, client, found, expected }) => ({
    found: `\`${expected}\` の書き込みが完了した後で ${client} が x を読み取ると、${node} は${found === null ? '「値なし」' : ` ${found} `}を返信しました。`,
    expected: `stale 読み取りではなく、有効なリースもないので、${expected} か、それより後の値です。`,
    rule: 'Raft §8：読み取り専用の操作',
    hint: '別のリーダーが選ばれていたかもしれません。読み取りが届いたとき、このノードがまだリーダーだったことは、何からわかりますか。',
  }),
  'wrong-known-leader': ({ node, found }) => ({
    found: `${node} は現在のタームのリーダーを${found ? '知りません' : '知っています'}。読み取りには \`knownLeader: ${found}\` で答えました。`,
    expected: `\`knownLeader\` は ${!found} です。false になるのは、候補者と、\`leader: null\` のフォロワーだけです。`,
    hint: '現在のタームのリーダーは、`state.role` のどこでわかりますか。3 つの役割すべてで確認してください。',
  }),
  'wrong-last-contact': ({ node, found, least, most }) => ({
    found: `${node} は${least === null ? '起動してからリーダーのメッセージを受け取っていません' : most === 0 ? 'リーダーです' : `、リーダーの最後のメッセージを ${least}〜${most} ms 前に受け取りました`}。読み取りには \`lastContact: ${found}\` で答えました。`,
    expected: `\`lastContact\` は${least === null ? '、連絡がまだないので null ' : most === 0 ? '、役割がリーダーのノードでは 0 ' : '、このメッセージからのミリ秒数'}です。`,
    hint: 'リーダー、ほかのノード、`state.lastContact` が null の場合のそれぞれで、`lastContact` をどう計算していますか。',
  }),
  'later-reads-delay-earlier': ({ reads }) => ({
    found: `リーダー n1 に consistent 読み取りが次々に ${reads} 件届きました。最初の 1 件にまだ返信していません。`,
    expected: '後から届いた読み取りが、先の読み取りを遅らせることはありません。',
    hint: '新しい読み取りが、新しいラウンドを始めたり、タイマーをリセットしたり、先の読み取りを追い越したりしていませんか。',
  }),
  'question-for-each-read': ({ reads, questions }) => ({
    found: `consistent 読み取りが同時に ${reads} 件届くと、n1 は ConfirmLeader を ${questions} 通送りました。`,
    expected: '待っている読み取り全体に対して、確認は 1 回です。',
    hint: 'タイマー `confirm` を使うと、多くの読み取りを 1 回のラウンドにまとめられます。ConfirmLeader をどこで送っていますか。',
  }),
  'outdated-round-confirmed': () => ({
    found:
      'n3 が古いタームの `ConfirmLeader` に返信しました。送信元の n1 は再起動しており、この返信を新しいラウンドの確認として数えました。そのため n1 は、別のリーダーが値を変えた後で consistent 読み取りに答えました。',
    expected:
      '再起動したリーダーはラウンド番号を再利用するので、`onConfirmLeader` は古いタームのメッセージを無視します。',
  }),
  'read-without-majority': ({ request, reached, size, reads, ...details }) => ({
    found: reads
      ? `リーダー n1 に ${reads} 個の読み取りが同時に届きました。n1 は、どのフォロワーも応答しないうちに \`${request}\` に答えました。`
      : `リーダー n1 が通信できたのは、自分も含めて ${size} ノード中 ${reached} ノードだけです。それでも \`${request}\` に答えました。`,
    expected: `${size} ノード中 ${Math.floor(size / 2) + 1} ノードが、n1 がまだリーダーだと確認するまで待ちます。そうしないと、新しいリーダーがすでに値を変えているかもしれません。`,
    hint: withLeaseHint(
      details.hasRounds
        ? 'この読み取りは新しいラウンドを待っていますか。各ノードを 1 回だけ数え、半分より多くが必要です。'
        : noOpHint,
      { request, ...details },
    ),
  }),
  'lease-too-long': ({ ms, most }) => ({
    found: `古いリーダー n1 は切り離され、新しいリーダーが x=new を書き込みました。それでも n1 は \`get x (default)\` に古いデータで答えました。`,
    expected: `n1 にはリースがないので、新しいラウンドを待ちます。リースは、確認されたラウンドの開始から ${most} ms 続きます。n1 の時計で直近 ${ms} ms の間に、そのようなラウンドは始まっていません。`,
    hint: 'リースの終了時刻をどこで設定し、どこで確認していますか。返信の時刻ではなく、確認されたラウンドの最初の `ConfirmLeader` から数えます。',
  }),
  'answered-without-majority': ({ replies }) => ({
    found: `5 台のうち 3 台が止まっている間に、書き込みと consistent 読み取り ${replies} 件に返信がありました。`,
    expected: '過半数が必要なので、書き込みも consistent 読み取りも成功しません。',
  }),
  'committed-without-majority': ({ before, after }) => ({
    found: `5 台のうち 3 台が止まっている間に、\`commitIndex\` が ${before} から ${after} に変わりました。`,
    expected: '過半数がなければ何もコミットできないので、変わりません。',
  }),
  'no-leader': ({ ms }) => ({
    found: `正常な 5 台のノードに、${ms} ms 経ってもリーダーがいません。`,
    expected: '正常な 5 台のノードは、リーダーを選びます。',
    hint: '`--lineup` で別のファイルを選んでいなければ、選挙には模範解答を使っています。あなたのコードは、どこで `role`、`currentTerm`、タイマーを変えていますか。',
  }),
  'no-service': ({ situation }) => ({
    found: `${situations[situation]}しかし、しばらくの間、書き込みにもリーダーの読み取りにも返信がありませんでした。`,
    expected: '過半数が動いていて互いに通信できるので、クラスターはクライアントに応答します。',
  }),
  'logs-differ': ({ first, second, index }) => ({
    found: `${first} と ${second} は、インデックス ${index} で違うエントリをコミットしました。`,
    expected: '同じエントリをコミットします。',
  }),
};

const situations: Record<Situation, string> = {
  healthy: '5 台すべてが動いています。',
  'leader-down': 'リーダーが止まり、4 台が動いています。',
  restarted: '5 台すべてがまた動いています。',
};
