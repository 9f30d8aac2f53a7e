/** Mistakes in replies to clients, in Japanese. */

import type { MistakesTranslation, MistakeText } from '../../../texts/texts.ts';
import { roles } from '../../raft/texts/ja.ts';
import { quote } from '../client-requests.ts';
import { type ExpectedReply, type clients as en, type ReplyDetails, type WrongRead, whyReply } from './clients.en.ts';
import { clues } from './clues.ja.ts';

export const clients = {
  'no-reply': ({ node, request, ms, role, isRetry, clue }) => ({
    found: `クライアントが ${node} に \`${request}\` を${isRetry ? '再送し' : '送り'}ました。${role === 'deposed' ? `その後 ${node} はリーダーでなくなりました。` : ''}${node} は${ms === 0 ? '' : ` ${ms} ms 経っても`}返信しませんでした。${clue ? clues[clue].fact : ''}`,
    ...missingReplies[whyReply(request, role, isRetry)],
    ...(clue && { hint: clues[clue].hint }),
  }),
  'not-a-reply': ({ node, request, sent }) => ({
    found: `クライアントが ${node} に \`${request}\` を送りました。${node} はクライアントに \`${sent}\` を送りましたが、\`Reply\` は送りませんでした。`,
    expected: 'リクエストの `id` を付けた `Reply` を送ります。クライアントは、ほかの種類のメッセージを無視します。',
    rule: 'どのリクエストにも Reply を 1 つ返す',
    hint: "このメッセージを送っているのは、どの `world.send` ですか。答えは `{ kind: 'Reply', id, answer }` の形で返信に入れてください。",
  }),
  'client-without-reply': ({ client, request, ms }) => ({
    found: `${client} は \`${request}\` を送りましたが、最後の障害から ${ms} ms 経っても返信がありません。`,
    expected: '過半数がまた動いていて互いに通信できるので、すべてのクライアントに返信が届きます。',
    hint: 'このリクエストをハンドラーの中で追ってください。どこで待ち、どのイベントで返信するはずですか。',
  }),
  'several-replies': ({ node, request, replies }) => ({
    found: `${node} は \`${request}\` を 1 回受け取り、${replies} 回返信しました。`,
    expected: '返信は 1 回です。',
    hint: '返信した後で処理を終え、待っているリクエストから取り除いていますか。',
  }),
  'too-many-steps': ({ steps, ms }) => ({
    found: `ノードは ${ms} ms の間に ${steps} 個のメッセージとタイマーを処理し、止まりませんでした。`,
    expected: '1 つのリクエストに必要なメッセージは数通です。その後は、次のメッセージかタイマーを待ちます。',
    hint: '毎回メッセージを送る、または 0 ms のタイマーを設定するハンドラーはどれですか。',
  }),
  'wrong-request-id': ({ node, found, expected }) => ({
    found: `${node} は、ID が ${expected} のリクエストに、ID ${found} で返信しました。`,
    expected: 'リクエストと同じ ID を返します。クライアントはそれで自分のリクエストを見つけます。',
    hint: '待っているクライアントと一緒に `request.id` を保存し、そのまま返していますか。',
  }),
  'wrong-reply': ({ node, request, reply, expected }) => ({
    found: `クライアントが ${node} に \`${request}\` を送りました。${node} は ${reply} を返信しました。`,
    expected: expectedReplies(request)[String(reply).includes('expired') && expected === 'done' ? 'written' : expected],
    hint: String(reply).includes('expired')
      ? '`expired` を返すのはどんなときですか。'
      : request.endsWith('(stale)')
        ? '`onRequest` は、どの役割でも stale 読み取りに答えて、return していますか。'
        : expected === 'read'
          ? 'リーダーが読み取りを断るのはどんなときですか。自分のタームのエントリを待っているなら、そのエントリはどこから来ますか。'
          : 'どの条件でこの返信になりましたか。このリクエストのエントリに対する返信ですか。',
  }),
  'wrong-value': (read) => ({
    found: replied(read),
    expected: `${read.node} はこのキーへの${read.expected === null ? '' : 'ほかの'}書き込みを適用していないので、${formatValue(read.expected)}を返信します。`,
  }),
  'value-differs-from-log': (read) => ({
    found: replied(read),
    expected: `${read.write ? `エントリ ${read.index} の \`${read.write}\` の後` : 'このキーへの最初の書き込みの前'}と同じく、${formatValue(read.expected)}を返信します。${read.request.endsWith('(stale)') ? '' : 'このキーに後でコミットされた書き込みの値も正解です。'}`,
    hint: '`apply` は新しい書き込みをすべて実行し、再送をすべて飛ばしていますか。各読み取りは自分のキーを正しい時点で読んでいますか。',
  }),
  'write-not-visible': (read) => ({
    found: `クライアントがリーダー ${read.writer} に \`${read.write}\` を送りました。その後、${replied(read)}`,
    expected: `${read.node} は、この書き込みの結果である${formatValue(read.expected)}を返信します。`,
    hint: read.hasSession
      ? 'この新しい書き込みを再送と判断していませんか。`seq` は、`apply` の中だけで、比べた後に保存します。'
      : 'この書き込みを `propose` に渡し、`apply` でそのまま実行していますか。別のエントリがこのキーを変えていませんか。読み取りは正しいキーを使っていますか。',
  }),
  'repetition-executed': (read) => ({
    found: `クライアントが \`${read.write}\` を 2 回送りました。その間に、別のクライアントがこのキーに書き込みました。その後、${replied(read)}`,
    expected: `再送された書き込みは何も変えないので、${read.node} は${formatValue(read.expected)}を返信します。`,
    hint: '`apply` は新しい `seq` を毎回保存していますか。同じ `seq` がまた来たとき、ストアを変える前に return していますか。',
  }),
  'uncommitted-value': (read) => ({
    found: `書き込み \`${read.write}\` はまだコミットされていませんでした。${replied(read)}`,
    expected: `ストアを変えるのはコミットされた書き込みだけなので、${read.node} は${formatValue(read.expected)}を返信します。`,
    hint: '`apply` 以外のハンドラーが `state.kv.machine` を変更していませんか。',
  }),
  'outdated-value': (read) => ({
    found: `リーダー ${read.writer} が \`${read.write}\` の成功を返しました。その後、${replied(read)}`,
    ...outdatedReaders[read.role](read),
    hint: withLeaseHint(outdatedReaders[read.role](read).hint, read),
    ...repliedTwice(read, `古いデータ（${formatValue(read.found).trim()}）`, 'reads'),
  }),
  'flags-lost': ({ write, found, expected }) => ({
    found: `クライアントがリーダーに \`${write}\` を \`flags: ${expected}\` で送りました。その後の読み取りは、この値を \`flags: ${found}\` で返しました。`,
    expected: `put はクライアントのフラグを保存するので、\`flags\` は ${expected} です。`,
    hint: '`onRequest` は、`flags` を含む書き込み全体を `propose` に渡していますか。',
  }),
  'wrong-write-index': ({ write, index, reply }) => ({
    found: `リーダーは \`${write}\` をエントリ ${index} としてログに追加しました。クライアントへの返信は ${reply} でした。`,
    expected: `返信の \`index\` は、このエントリのインデックス ${index} です。`,
    hint: '`apply` は返信にどのインデックスを入れていますか。この新しい書き込みを再送と判断していませんか。',
  }),
  'replied-before-commit': ({ write, reply }) => ({
    found: `\`${write}\` はコミットされていませんが、n1 はもう ${reply} を返信しました。`,
    expected:
      'エントリがコミットされて適用されるまで待ちます。今 n1 がクラッシュすると、次のリーダーにはこの書き込みがないかもしれません。',
    hint: 'この返信を送っているのは、どの行ですか。エントリがもう失われないとノードに分かるのは、どのハンドラーですか。',
  }),
  'result-of-other-write': ({ node, request, client, index, otherClient, otherWrite }) => ({
    found: `${node} は、${client} の \`${request}\` に \`index\` ${index} で成功を返しました。しかし、エントリ ${index} は ${otherClient} の書き込み \`${otherWrite}\` です。`,
    expected: `${client} には、自分のエントリの結果を返します。そうしないと、後で失われる書き込みに成功を返しかねません。`,
    hint: '`apply` は、返信するクライアントをどう選んでいますか。そのクライアントとエントリを結び付ける値はどれですか。',
  }),
  'index-not-higher': ({ request, index, before }) => ({
    found: `n1 はある書き込みに \`index\` ${before} で成功を返しました。次の書き込みは \`${request}\` でした。n1 はそれに \`index\` ${index} で返信しました。`,
    expected: `この書き込みはログの新しいエントリになるので、\`index\` は ${before} より大きくなります。`,
    hint: '`onRequest` はすべての書き込みを `propose` でログに追加していますか。`apply` は、この `index` を待つクライアントだけに返信していますか。',
  }),
  'not-refused': ({ node, role, request, reply }) => ({
    found: `${roles[role]}の ${node} は \`${request}\` を受け取り${reply === null ? 'ましたが、返信しませんでした' : `、${reply} を返信しました`}。`,
    expected: 'クライアントが別のノードに尋ねられるように、すぐに `not-leader` を返信します。',
    hint: 'リーダー以外では、`propose` は null を返します。そのとき何を返信しますか。',
  }),
  'wrong-leader-named': ({ node, found, expected }) => ({
    found: `${node} はリクエストを \`not-leader\` で断りました。この返信の \`leader\` は ${found} です。`,
    expected: `\`leader\` は${expected === null ? '、リーダーがいないので null' : ` null か、本当のリーダー ${expected}`} です。クライアントは次にそのノードを試します。`,
    hint: '`leader` には `state` のどのフィールドを入れていますか。フォロワーでは、リーダーは `state.role` にあります。',
  }),
  'write-without-client': ({ node, write }) => ({
    found: `このタームではどのクライアントも書き込みを送っていないのに、新しいリーダー ${node} が \`${write}\` をログに追加しました。`,
    expected:
      '書き込みは、リクエストがあったときだけ `propose` でログに追加します。それ以外の書き込みは、クライアントのデータを壊すことがあります。',
    hint: 'どのキーも変更しないコマンドはどれですか。',
  }),
  'follower-appended': ({ node, role }) => ({
    found: `${roles[role]}の ${node} が、クライアントの書き込みをログに追加しました。`,
    expected: '書き込みを追加するのはリーダーだけです。',
  }),
  'different-reply-to-copy': ({ request, id, first, second, older }) => ({
    found: `クライアントは \`${request}\` ${id} を送り、${first} を受け取りました。${older ? `古い書き込み ${older} のコピーが遅れて届きました。その後、クライアントは \`${request}\` を再送しました` : 'クライアントはこの書き込みを再送もしました'}。再送への返信は ${second} でした。`,
    expected: '書き込みは 1 回だけ実行されるので、どちらも同じ返信です。',
    hint: id.includes('""')
      ? 'このセッションの名前は空文字列で、条件式では偽になります。セッションを `null` と比べていますか。'
      : older
        ? '保存した値より小さい `seq` を、`apply` はどう扱いますか。その書き込みは、ストアもセッションも変えてはいけません。'
        : '`apply` は、すべての新しい書き込みの `seq` と返信を保存していますか。再送にはその返信を返し、セッションを変えずにいますか。',
  }),
  'wrong-after-snapshot': ({ node, request, found, expected }) => ({
    found: `${receivedSnapshot(node)}その後の \`${request}\` への返信は${formatValue(found)}でした。`,
    expected: `スナップショットのない同じテストと同様に、${formatValue(expected)}です。`,
    hint: snapshotHint,
  }),
  'no-result-after-snapshot': ({ node, request }) => ({
    found: `${receivedSnapshot(node)}その後 ${node} はリーダーになりましたが、\`${request}\` の結果を返しませんでした。`,
    expected: 'スナップショットのない同じテストと同様に、結果を返します。',
    hint: snapshotHint,
  }),
  'recent-session-removed': ({ count, found }) => ({
    found: `テストは \`sessions\` に ${count} 個のセッションを入れました。最初に作られたセッションと新しいセッションが \`put x=first\` を書き込み、3 つ目が \`put x=second\` を書き込みました。その後、最初の 2 つが再送しました。今の x は${formatValue(found)}です。`,
    expected: `最後の 2 つの書き込みは再送なので、x は${formatValue('second')}です。`,
    hint: 'セッションは削除しなくても構いません。削除する場合は、10,000 個を超えたときだけ、最も長く使われていないものを削除してください。',
  }),
  'old-session-forgotten': ({ index, found, isLateCopy }) => ({
    found: `セッション s1 がエントリ 1 で \`put x=first\` を書き込みました。ずっと後にセッション s2 が \`put x=second\` を書き込み、エントリ ${index} が s1 の書き込みを繰り返しました。今の x は${formatValue(found)}です。`,
    expected: isLateCopy
      ? `エントリ ${index} は、適用済みの書き込みのコピーが遅れて届いたものなので、x は${formatValue('second')}です。`
      : `最後の書き込みは再送なので、x は${formatValue('second')}です。負荷の高いクラスターは、1 つのクライアントが待つ間にこれだけのエントリを適用します。`,
    hint: isLateCopy
      ? 'ここでは、s1 がその後に何度も書き込み、タームが大きく進み、多くのエントリが一度にコミットされました。`apply` が、そのどれかに依存していませんか。'
      : '`apply` が、古いという理由や特定のインデックスで、セッションを削除していませんか。',
  }),
  'session-forgotten': ({ write, seq, last = 1, session = 's1', found, expected }) => ({
    found: `セッション ${session} が \`seq\` ${last} で書き込みました。次に、ほかの約 250 個のセッションが書き込みました。その後 ${session} が \`seq\` ${seq} で \`${write}\` を送りました。今の x は${formatValue(found)}です。`,
    expected: `${session} の最後の書き込みは${seq === last ? '再送' : '新しい書き込み'}なので、x は${formatValue(expected)}です。`,
    hint: '状態機械がセッションを削除する、または知らないと判断するのは、どんなときですか。',
  }),
  'transaction-write-lost': ({ index, key }) => ({
    found: `エントリ ${index} は \`put x=a\` と \`put y=a\` のトランザクションです。その後の \`get ${key}\` が "a" を返しませんでした。`,
    expected: '両方の書き込みを実行します。ノードは、書き込みごとに同じ `index` で `apply` を呼びます。',
    hint: '`apply` が `index` や `seq` を見て書き込みを飛ばしていませんか。セッションのない書き込みは毎回実行します。',
  }),
  'expired-session': ({ client, request }) => ({
    found: `${client} は書き込みを 1 つずつ送り、結果を待っています。\`${request}\` への返信は \`expired\` でした。`,
    expected: 'セッションはまだ使われているので、書き込みの結果を返信します。',
    hint: '状態機械がセッションを削除する、または知らないと判断するのは、どんなときですか。',
  }),
  'not-linearizable': () => ({
    found: '一覧のリクエストへの返信は、互いに矛盾しています。',
    expected:
      '各リクエストを、リクエストから返信までの間のある一瞬に、多くても 1 回実行する、1 つのストアと同じ返信になります。返信が `unknown` の書き込みは、その後に実行されてもかまいません。',
    hint: '古い値の読み取り、2 回実行された書き込み、成功を返したのにコミットされていない書き込みを探してください。',
  }),
  'not-decided': ({ why: _ }) => ({
    found: '返信に一貫性があるかどうかを判定できませんでした。',
    expected: '判定できる履歴になります。結果がはっきりした場合だけ、マイルストーンに合格します。',
  }),
} satisfies MistakesTranslation<typeof en>;

const receivedSnapshot = (node: string): string =>
  `${node} がスナップショット（リーダーの \`state.kv.machine\` のコピー）を受け取りました。`;

const snapshotHint =
  'キーとセッションは、すべて `state.kv.machine` に入れてください。スナップショットはほかの自分のフィールドやカウンターを更新せず、`state.log` から古いコマンドを削除します。';

const formatValue = (value: string | null): string => (value === null ? '「値なし」' : `値 ${quote(value)} `);

const replied = ({ node, request, found }: WrongRead): string =>
  `クライアントが ${node} に \`${request}\` を送りました。${node} は${formatValue(found)}を返信しました。`;

const missingReplies = {
  stale: {
    expected: 'stale 読み取りには、どのノードも自分のデータですぐに答えます。',
    hint: '`onRequest` は、ほかの条件なしで stale 読み取りに返信していますか。',
  },
  deposed: {
    expected: 'リーダーでなくなったノードは、別のノードを試せるように、待っているすべてのクライアントに返信します。',
    hint: '`onDeposed` は `state.kv.writes` と `state.kv.reads` のすべての要素に返信していますか。',
  },
  other: {
    expected: 'リーダーでないノードは、クライアントが別のノードを試せるように `not-leader` を返信します。',
    hint: 'リーダー以外では、`propose` は null を返します。そのとき何を返信しますか。',
  },
  new: {
    expected:
      'リーダーは自分のタームのエントリをコミットしてから、読み取りに答えます。まだ 1 つもコミットしていません。',
    hint: 'クライアントが書き込まない場合、このリーダーがコミットできる自分のタームのエントリはどれですか。コードはどこでそれを `propose` でログに追加していますか。',
  },
  read: {
    expected: 'リーダーは過半数のノードと通信できるので、読み取りに答えます。',
    hint: '読み取りは `state.kv.reads` に入り、答えるまで残っていますか。それに答えるコードは、no-op のときにも実行されますか。',
  },
  retry: {
    expected: '最初の返信がクライアントに届いていないかもしれないので、リーダーは再送にも返信します。',
    hint: '`apply` は、再送にも `latest.answer` を返信していますか。`onRequest` は再送も `propose` でログに追加していますか。',
  },
  write: {
    expected: 'リーダーは過半数のノードと通信できるので、書き込みをコミットして返信します。',
    hint: '`onRequest` はこの書き込みを `propose` に渡し、クライアントを保存していますか。`apply` はどの種類の書き込みでも返信していますか。見つけるのはこのクライアントですか、それとも `state.kv.writes` に残った古い項目ですか。',
  },
};

export const repliedTwice = (
  { node, request, firstReply }: ReplyDetails,
  second: string,
  list: 'reads' | 'writes',
): MistakeText | undefined =>
  firstReply === undefined
    ? undefined
    : {
        found: `${node} は \`${request}\` に 2 回返信しました。1 回目：${firstReply}、2 回目：${second}。`,
        expected:
          '返信は 1 回だけです。1 回目の返信が失われると、クライアントは誤った 2 回目の返信を信じてしまいます。',
        hint: `それぞれの返信を送っているのは、どの行ですか。\`apply\` がもう一度返信しないように、\`onDeposed\` で \`state.kv.${list}\` を空にしていますか。`,
      };

export function withLeaseHint(hint: string, { request, hasLease, hasRounds }: ReplyDetails): string {
  if (!request.endsWith('(default)')) return hasLease ? `${hint}リースを使えるのは default 読み取りだけです。` : hint;
  return hasLease
    ? '`state.kv.leaseUntil` のリースがまだ終わっていませんでした。長さは `electionTimeout.min` 以下ですか。`onDeposed` で終了していますか。リースを使えるのは、自分のタームのエントリを適用したリーダーだけです。'
    : `${hint}${hasRounds ? 'リースを使う場合は、その開始と終了も確認してください。' : ''}`;
}

export const noOpHint =
  'この返信を送っているのはどの行ですか。stale 以外の読み取りはすべて、先に返信せずに、自分の no-op を待っていますか。';

const outdatedReaders = {
  replaced: ({ node, hasRounds }: ReplyDetails) => ({
    expected: `${node} は待つか、読み取りを断ります。${node} は古いリーダーなので、データが古くなっています。`,
    hint: hasRounds
      ? 'この返信を送っているのはどの行ですか。この読み取りが届いた後に始まったラウンドを、まだこのタームにいる過半数のノードが確認しましたか。'
      : noOpHint,
  }),
  new: ({ node }: ReplyDetails) => ({
    expected: `${node} はこの書き込みを適用するまで待ちます。${node} は新しいリーダーなので、どのエントリがコミット済みかを、まだ知らないことがあります。`,
    hint: 'stale 以外の読み取りはすべて、リーダーが自分のタームのエントリを適用するまで待っていますか。',
  }),
  other: ({ node }: ReplyDetails) => ({
    expected: `${node} は \`not-leader\` を返信します。${node} はリーダーではないので、データが古いことがあります。`,
    hint: 'このノードがリーダーでないとき、`onRequest` は stale でない読み取りをすべて拒否していますか。',
  }),
};

const expectedReplies = (request: string): Record<ExpectedReply, string> => ({
  unknown: '書き込みが待っている間にリーダーでなくなったので、`unknown` を返信します。',
  read: `${request.endsWith('(stale)') ? 'stale 読み取りにはどのノードも答える' : 'リーダーで、過半数と通信できる'}ので、\`read\` とペアを返信します。`,
  written: 'リーダーで、書き込みをコミットできるので、`written` を返信します。',
  done: `${request.includes('(cas') ? '適用の時点で `cas` が一致する' : '`cas` のない書き込みは必ず成功する'}ので、\`done: true\` の \`written\` を返信します。`,
  refused: '適用の時点で `cas` がキーの `modifyIndex` と違うので、`done: false` の `written` を返信します。',
  'read-result': 'リクエストは読み取りなので、`read` か `not-leader` を返信します。',
  'write-result': 'リクエストは書き込みなので、`written`、`unknown`、`not-leader` のどれかを返信します。',
});
