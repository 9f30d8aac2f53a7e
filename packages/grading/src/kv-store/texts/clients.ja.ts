/** Mistakes in replies to clients, in Japanese. */
import { roles } from '../../raft/texts/ja.ts';
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { ExpectedReply, clients as en } from './clients.en.ts';

export const clients: MistakesTranslation<typeof en> = {
  'no-reply': ({ node, request, ms }) => ({
    found: `${node} は、出来事にある最後の \`${request}\` に${ms === 0 ? '' : ` ${ms} ms 経っても`}返信しませんでした。`,
    expected: ms === 0 ? '自分のデータからすぐに返信します。' : '返信します。',
    hint: /consistent|default/.test(request)
      ? 'この読み取りは何を待っていますか。`apply` に届く no-op、過半数が確認するラウンド、このタームのエントリのどれですか。リーダーでなくなる場合も含めて、返信するまでリストに残っていますか。後から届いた書き込みを待っていませんか。'
      : 'この依頼をハンドラーの中で追ってください。返信するはずなのは `onRequest`、`apply`、`onDeposed` のどれですか。そのハンドラーはクライアントを見つけられますか。',
  }),
  'client-without-reply': ({ client, request, ms }) => ({
    found: `${client} は \`${request}\` を送りましたが、最後の障害から ${ms} ms 経っても返信がありません。`,
    expected: '過半数がまた動いているので、すべてのクライアントに返信が届きます。',
    hint: 'この依頼をハンドラーの中で追ってください。どこで待ち、どの出来事で返信するはずですか。その出来事は起きますか。',
  }),
  'several-replies': ({ node, request, replies }) => ({
    found: `${node} は \`${request}\` を 1 回受け取り、${replies} 回返信しました。`,
    expected: '返信は 1 回です。',
    hint: '返信した後で処理を終え、待っている依頼から取り除いていますか。',
  }),
  'too-many-steps': ({ steps, ms }) => ({
    found: `クラスターは ${ms} ms の間に ${steps} ステップ動きました。`,
    expected: '1 つの依頼に必要なメッセージは数通です。その後は、次のメッセージかタイマーを待ちます。',
    hint: '毎回メッセージを送る、または 0 ms のタイマーを設定するハンドラーはどれですか。',
  }),
  'wrong-request-id': ({ node, found, expected }) => ({
    found: `${node} は、ID が ${expected} の依頼に、ID ${found} で返信しました。`,
    expected: '依頼と同じ ID を返します。クライアントはそれで自分の依頼を見つけます。',
    hint: '待っているクライアントと一緒に `request.id` を保存し、そのまま返していますか。',
  }),
  'wrong-reply': ({ node, request, reply, expected }) => ({
    found: `${node} は \`${request}\` に ${reply} を返信しました。`,
    expected: expectedReplies[expected],
    hint: String(reply).includes('expired')
      ? '`expired` を返すのはどんなときですか。選挙の後も、すべてのノードがセッションを覚えている必要があります。'
      : String(request).endsWith('(stale)') && /not-leader|unknown/.test(reply)
        ? '`stale` の読み取りには、どのノードも自分のデータで答えます。役割より先にモードを確認していますか。'
        : '`client-messages.ts` の `Answer` を読んでください。どの条件でこの返信になりましたか。この依頼への返信ですか。',
  }),
  'wrong-value': ({ node, request, found, expected }) => ({
    found: `${node} は \`${request}\` に${found === null ? '「値なし」' : ` "${found}" `}を返信しました。`,
    expected: `依頼が届いた時点では、${expected === null ? '値がないのが最新です' : `"${expected}" が最新の値です`}。`,
    instead: expected === null ? '値なし' : `"${expected}"`,
  }),
  'wrong-write-index': ({ write, index, reply }) => ({
    found: `\`${write}\` はログのエントリ ${index} ですが、返信は ${reply} でした。`,
    expected: `\`index\` は ${index} です。`,
    hint: '`apply` はエントリのインデックスを受け取ります。返信にはどのインデックスを入れていますか。セッションのない書き込みを、再送として扱ってはいけません。',
  }),
  'replied-before-commit': ({ write, reply }) => ({
    found: `\`${write}\` のエントリを保存したのは 5 台のうち 2 台だけですが、n1 はもう ${reply} を返信しました。`,
    expected: 'エントリがコミットされて適用されるまで返信しません。それまでは失われることがあります。',
  }),
  'writes-out-of-order': ({ writes, indexes }) => ({
    found: `書き込みが ${writes} 回続けて届きました。返信のインデックスは ${indexes} です。`,
    expected: 'それぞれの返信に、自分のエントリのインデックスがこの順に入ります。',
    hint: '`propose` はエントリのインデックスを返します。`apply` は、そのインデックスを待つクライアントをどうやって見つけますか。`onRequest` が書き込みに直接返信していませんか。',
  }),
  'not-refused': ({ node, role, request, reply }) => ({
    found: `${roles[role]}の ${node} は \`${request}\` を受け取り${reply === null ? 'ましたが、返信しませんでした' : `、${reply} を返信しました`}。`,
    expected: 'クライアントが別のノードに尋ねられるように、すぐに `not-leader` を返信します。',
    hint: 'リーダー以外では、`propose` は null を返します。そのとき何を返信しますか。リーダーの名前はどのフィールドにありますか。',
  }),
  'wrong-leader-named': ({ node, found, expected }) => ({
    found: `リーダーではない ${node} が、リーダーは ${found} だとクライアントに伝えました。`,
    expected: expected === null ? 'リーダーを知らないので null です。' : `${expected} か null です。`,
    hint: 'リーダー以外では、`propose` は null を返します。そのとき何を返信しますか。リーダーの名前はどのフィールドにありますか。',
  }),
  'follower-appended': ({ node, role }) => ({
    found: `${roles[role]}の ${node} が、クライアントの書き込みをログに追加しました。`,
    expected: '書き込みを追加するのはリーダーだけです。',
  }),
  'different-reply-to-copy': ({ request, id, first, second }) => ({
    found: `\`${request}\` が ID ${id} で 2 回届きました。最初の返信は ${first} でしたが、後の返信は ${second} でした。`,
    expected: '書き込みは 1 回だけ実行されるので、どちらも同じ返信です。',
    hint: id.includes('""')
      ? 'このセッションの名前は空文字列で、条件式では偽になります。セッションを `null` と比べていますか。'
      : 'コピーの `seq` は、保存された書き込みと同じです。`apply` は等しい `seq` を見分けて、保存した返信を返していますか。',
  }),
  'forgotten-session': ({ request, id, others, found, expected }) => ({
    found: `セッション s1 が書き込み、その後、ほかの ${others} 個のセッションが書き込みました。それから \`${request}\` が ID ${id} で届き、x=${found} になりました。`,
    expected: `x=${expected} です。クライアントは最後の書き込みをまだ送り直すことがあるので、状態機械は s1 の最後の書き込みを覚えています。`,
    hint: '状態機械がセッションを削除する、または知らないと判断するのは、どんなときですか。',
  }),
  'transaction-write-lost': ({ index, key }) => ({
    found: `エントリ ${index} は \`put x=a\` と \`put y=a\` のトランザクションです。その後の \`get ${key}\` が "a" を返しませんでした。`,
    expected: '両方の書き込みを実行します。ノードは、書き込みごとに同じ `index` で `apply` を呼びます。',
    hint: '`apply` が `index` や `seq` を見て書き込みを飛ばしていませんか。セッションのない書き込みは毎回実行します。',
  }),
  'expired-session': ({ client, request }) => ({
    found: `${client} は書き込みを 1 つずつ送り、結果を待っています。\`${request}\` への返信は \`expired\` でした。`,
    expected: '書き込みの結果を返信します。',
    hint: '状態機械がセッションを削除する、または知らないと判断するのは、どんなときですか。',
  }),
  'not-linearizable': () => ({
    found: 'これらの出来事にある返信は、互いに矛盾しています。依頼をどの順に並べても説明できません。',
    expected: '依頼を 1 つずつ順に実行する、1 つのストアと同じ返信になります。',
    hint: '出来事のうち、ほかと矛盾する返信はどれですか。古い値の読み取り、2 回実行された書き込み、成功を返したのにコミットされていない書き込みを探してください。',
  }),
  'not-decided': ({ why: _ }) => ({
    found: '返信に一貫性があるかどうかを判定できませんでした。',
    expected: '判定できる履歴になります。結果がはっきりした場合だけ、マイルストーンに合格します。',
  }),
};

const expectedReplies: Record<ExpectedReply, string> = {
  unknown: '書き込みが待っている間にリーダーでなくなったので、`unknown` を返信します。',
  read: 'ペアの配列が入った `read` を返信します。',
  written: '`written` を返信します。',
  done: '`done` が true の `written` を返信します。',
  refused: '`done` が false の `written` を返信します。',
  'read-result': '読み取りへの返信をします。',
  'write-result': '書き込みへの返信をします。',
};
