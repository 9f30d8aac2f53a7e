/** The messages about mistakes in stage 02, in Japanese. */

import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { NotCausal } from '../not-causal.ts';
import type { mistakes as en } from './mistakes.en.ts';
import { because } from './reasons.ja.ts';
import { hintFor, type TopicHints } from './topics.ts';
import { violations } from './violations.ja.ts';

const hints: TopicHints = {
  time: 'Put のハンドラーが新しいバージョンに付ける `time` を見てください。保存されているバージョンの時刻より必ず大きいですか。',
  empty:
    '`||` と `if (value)` は、空の文字列を「値なし」として扱います。`??` が置き換えるのは `null` と `undefined` だけです。',
  deletion: '削除は `null` の書き込みです。ほかの書き込みと同じように保存し、送り、残し続けていますか。',
  copy: '同じメッセージが 2 回届きました。ずっと後に届いたコピーも見分けられますか。',
  merge: 'すでにバージョンのあるキーに、別のバージョンが届きます。どちらを残すかを決めるのはどの関数ですか。',
  delivery: 'この書き込みをすべてのレプリカに送っていますか。受け取る側は、新しいキーでも保存しますか。',
  forwarding: 'ゴシップには、削除やほかのレプリカの書き込みも含めて、すべてのバージョンが入っていますか。',
  entry:
    'Put のハンドラーは、バージョンをそのキーに保存していますか。Get のハンドラーは、その `value` を返信していますか。',
  session:
    '返信の `after` には、クライアントが見たものがすべて入っていますか。Get も Put も、`state.applied` が `after` のすべての要素に追いつくまで待ちますか。',
  reply: '書き込みに返信するのはどのレプリカですか。その前に何を適用していなければなりませんか。',
  view: 'メッセージにはビューの番号があります。それを `state.view` と比べているのはどのハンドラーですか。',
  version:
    '受け取る側は、`newest` が選んだバージョンをそのまま保存しますか。値が同じ書き込みも含めて、すべての書き込みが届きますか。',
  clock:
    '`state.applied` は、各書き込みをちょうど 1 回数えていますか。更新を適用するたびに、`state.early` をすべて調べ直していますか。',
  served: '返信した後も、リクエストが `state.waiting` に残っていませんか。',
  early:
    '早く届いた書き込みをすべて保存し、番号の順に適用していますか。1 つのメッセージで、複数の書き込みが完了することもあります。',
  identity: 'シーケンサーは、繰り返された Forward をどう見分けますか。別々の書き込みが同じに見えることはありませんか。',
  confirmation:
    '書き込みが欠けているとき、バックアップが確認してよい番号はどれですか。プライマリは、確認された番号までの書き込みにだけ返信していますか。',
  order:
    '確認は、どの順番でも届きます。`onReplicated` は、確認された番号までの書き込みを、番号の小さい順にすべて完了させていますか。',
  failover: '書き込みごとに新しい番号を付け、バックアップはそれを適用していますか。`onView` はデータを残しますか。',
  alone:
    'バックアップがなければ、確認は届きません。新しい書き込みと、待っているすべての書き込みを完了させるのは、どのハンドラーですか。',
  immediate:
    'このリクエストは待たせてはいけません。ハンドラーは、リクエストの `id` を付けた `Reply` を必ず送っていますか。',
  shared: '`state` の外の変数にデータを入れていませんか。その変数は、すべてのレプリカが共有します。',
  value: 'レジスターの初期値は `null` です。探索では、1 と "1" を区別して、値を正確に比べ、記録していますか。',
  search: '次に来られる操作をすべて試し、どの操作も 1 回だけ使っていますか。失敗した試みは、完全に元に戻していますか。',
  overlap: 'ある操作が終わる時刻に、別の操作が始まります。比較に使っているのは `<` ですか、`<=` ですか。',
  outcome: '`history.ts` の `fail` と `info` のコメントを読んでください。それぞれの操作が効果を持てるのはいつですか。',
  cas: '`cas` が書き込むのはどんなときですか。それを記録された結果と比べていますか。',
};

const orderReasons: Readonly<Record<string, string>> = {
  equal: 'どのレプリカの値も、`a` と `b` で同じです',
  before: '`b` のほうが大きいレプリカがあり、`a` のほうが大きいレプリカはありません',
  after: '`a` のほうが大きいレプリカがあり、`b` のほうが大きいレプリカはありません',
  concurrent: '`a` のほうが大きいレプリカも、`b` のほうが大きいレプリカもあります',
};

const modelReasons: Readonly<Record<string, string>> = {
  linearizable: '時刻の前後も守る、全操作の正しい順序があります。',
  sequential: '各プロセスの順番を守る正しい順序があります。しかし、時刻の前後を守る正しい順序はありません。',
  causal:
    'プロセスごとには、原因が先に来る正しい順序があります。しかし、各プロセスの順番を保ち、すべての読み取りを説明できる、全操作の順序はありません。',
  eventual: 'causal ではありません。原因を先に置くと、あるプロセスの読み取りを説明できる順序がありません。',
};

function notCausal(v: NotCausal): string {
  if (v.why === 'never-written') return `読み取り ${v.read} は、どの操作も書いていない値を返しています。`;
  const rule = '各操作は、同じプロセスの後の操作の原因です。書き込みは、その値を返す読み取りの原因です。';
  if (v.why === 'reads')
    return `${rule}原因を先に置くと、読み取り ${v.reads.join(' と ')} に必要な書き込みの順序が食い違います。`;
  const steps = v.chain.slice(1).map((next, i) => `${v.chain[i]} は ${next} の原因`);
  const causes = `${rule}ここでは、操作 ${steps.join('、')}です。`;
  if (v.why === 'circle') return `${causes}原因が循環しているので、すべての原因を先に置く順序はありません。`;
  return v.why === 'null'
    ? `${causes}書き込み ${v.write} が読み取り ${v.read} より先なので、この読み取りは null を返せません。`
    : `${causes}書き込み ${v.write} は、読み取り ${v.read} の前に書き込み ${v.source} の値を上書きします。しかし、読み取り ${v.read} は上書き前の値を返しています。`;
}

export const mistakes: MistakesTranslation<typeof en> = {
  // Functions that return a result
  'argument-changed': ({ name, path }) => ({
    found: `\`${name}\` が引数の \`${path}\` を変更しました。`,
    expected: '呼び出し元がまだ使うので、引数は変更しません。',
    hint: '引数のフィールドに代入しているのはどの行ですか。変更する前にオブジェクトをコピーしてください。',
  }),
  'other-version': ({ a, b, result }) => ({
    found: `\`newest\` にバージョン ${a} と ${b} を渡すと、${result} を返しました。`,
    expected: '2 つのバージョンのどちらかを、そのまま返します。レプリカはこの結果を保存し、後でまた比べるからです。',
    hint: '`newest` は、どの場合にも `a` か `b` を返していますか。',
  }),
  'older-version-wins': ({ a, b }) => ({
    found: `\`newest\` に \`a\` = ${a} と \`b\` = ${b} を渡しました。\`newest\` は時刻の小さいほうを返しました。`,
    expected: '`time` の大きいほうを返します。そちらが後の書き込みだからです。',
    hint: '最初に 2 つの時刻を数値のまま比べていますか。writer を使うのは、時刻が等しいときだけです。',
  }),
  'write-not-newer': ({ oldTime, newTime }) => ({
    found: `\`onEventualPut\` は新しいバージョンの \`time\` を ${newTime} にしました。しかし、保存されていたバージョンの \`time\` は ${oldTime} でした。2 つの書き込みは同じミリ秒に届きました。`,
    expected:
      '新しいバージョンの `time` を大きくします。そうしないと、古いバージョンを持つレプリカがそれを書き戻し、書き込みが失われます。',
    hint: '保存されている `time` が `world.now` と等しいか、それより大きいとき、新しいバージョンの `time` はいくつになりますか。',
  }),
  'order-of-arguments': ({ a, b, first }) => ({
    found: `バージョン A は ${a}、B は ${b} です。\`newest(A, B)\` は ${first === a ? 'A' : 'B'} を、\`newest(B, A)\` は ${first === a ? 'B' : 'A'} を返しました。`,
    expected: '2 つが届く順番はレプリカによって違うので、いつも同じバージョンを返します。',
    hint: '時刻が等しいとき、`writer` の名前全体を比べていますか。',
  }),
  'no-total-order': ({ a, b, c, first, second }) => ({
    found: `バージョン ${a}、${b}、${c} のうち、先にどの 2 つを比べるかによって、${first} か ${second} が残ります。`,
    expected: 'いつも同じバージョンが残るように、すべてのバージョンに 1 つの順序があります。',
    hint: '時刻が等しいとき、何で決めていますか。a が b に、b が c に、c が a に勝つような輪ができないか確認してください。',
  }),
  'wrong-clock-order': ({ a, b, found, expected }) => ({
    found: `\`compareClocks\` が、クロック ${a} と ${b} に対して ${found} を返しました。`,
    expected: `"${expected}" を返します。${orderReasons[expected]}。`,
    hint: '`a` と `b` のすべてのレプリカについて比べていますか。ないレプリカは 0 として数えます。',
  }),
  'wrong-merge': ({ a, b, found, expected }) => ({
    found: `\`mergeClocks\` が、クロック ${a} と ${b} に対して ${found} を返しました。`,
    expected: `レプリカごとに大きいほうを取った ${expected} を返します。`,
    hint: '両方のクロックにあるレプリカでは、どの値を選びますか。片方にしかないレプリカではどうですか。',
  }),
  'clock-not-new': ({ a, b }) => ({
    found: `\`mergeClocks\` が、クロック ${a} と ${b} に対して、引数そのものを返しました。`,
    expected: '呼び出し元が結果を変更することがあるので、新しいオブジェクトを返します。',
    hint: '`a` や `b` をコピーせずに返している `return` はどれですか。',
  }),
  'wrong-model': ({ found, expected, reason }) => ({
    found: `\`strongestModel\` が、この履歴に対して ${found} を返しました。`,
    expected: `"${expected}" を返します。${reason ? `causal ではありません。${notCausal(reason)}` : modelReasons[expected]}`,
    ...(/causal|eventual/.test(found) &&
      /causal|eventual/.test(expected) && {
        hint: 'プロセスごとに、すべての書き込みとそのプロセスの読み取りだけを並べていますか。順序の制約は、原因と結果のつながりと過不足なく一致しますか。',
      }),
  }),
  'wrong-verdict': ({ found, expected, operations, reason }) => ({
    found: `\`isLinearizable\` に一覧の履歴を渡すと、${found} を返しました。`,
    expected: `${expected} を返します。${because(reason ?? (expected ? 'some-order' : 'no-order'))}。`,
    ...hintFor(reason, hints),
    ...(operations > 32 && {
      hint: '長い履歴です。探索でビット演算を使っていませんか。BigInt を使わないビット演算は 32 ビットしか扱えません。',
    }),
    ...(found === '"unknown"' && {
      hint: '探索をあきらめるのはいつですか。操作が 12 個までの履歴は、必ず判定してください。',
    }),
  }),

  // Replies to clients
  'no-reply': (sent) => ({
    found: `クライアント ${sent.client} がレプリカ ${sent.node} に \`${sent.request}\` を送りました。${sent.node} は返信しませんでした。`,
    expected: `${sent.node} は返信します。${because(sent.reason, sent)}。`,
    hint: 'このリクエストに応答するのはどのハンドラーですか。リクエストが待つ場合、後のハンドラーがきちんと返信しますか。',
    ...(sent.reason !== 'all-arrived' && hintFor(sent.reason, hints)),
  }),
  'request-refused': (sent) => ({
    found: `クライアント ${sent.client} がレプリカ ${sent.node} に \`${sent.request}\` を送りました。${sent.node} は \`Refused\` を返しました。`,
    expected: `${sent.node} はリクエストを処理します。${because(sent.reason, sent)}。`,
    hint: '`Refused` を送るのは、`state.view` のプライマリが自分でないときだけですか。`onView` は新しいビューを必ず保存し、古いビューは無視しますか。',
  }),
  'early-reply': (sent) => ({
    found: `クライアント ${sent.client} がレプリカ ${sent.node} に \`${sent.request}\` を送りました。返信が早すぎました。`,
    expected: `返信を待たせます。${because(sent.reason, sent)}。`,
    ...hintFor(sent.reason, hints),
  }),
  'wrong-value': (sent) => ({
    found: `クライアント ${sent.client} がレプリカ ${sent.node} でキー ${sent.key} を読みました。${sent.node} は ${sent.found} を返しました。`,
    expected: `${sent.node} は ${sent.expected} を返します。${because(sent.reason, sent)}。`,
    ...hintFor(sent.reason, hints),
    ...(sent.reason === 'writer-knew-a' && { rule: '新しい書き込みは、保存されているバージョンに勝つ' }),
  }),
  'invalid-value': ({ node, request, value }) => ({
    found: `${node} が \`${request}\` に対して、値 ${value} で応答しました。`,
    expected: '文字列、または値がないことを表す `null` で応答します。',
    hint:
      value === 'undefined'
        ? '返信の `value` はどの式から来ますか。エントリがないときや、フィールド名が違うときは `undefined` になります。'
        : '返信の `value` はどの式から来ますか。クライアントが待っているのは、書き込まれた文字列だけです。',
  }),
  'after-incomplete': ({ node, request, replica, found, expected }) => ({
    found: `クライアントが ${node} に \`${request}\` を送りました。リクエストの \`after.${replica}\` は ${expected} でした。${node} の返信${found === null ? 'には、この値がありません' : `では ${found} しかありません`}。`,
    expected: `返信の \`after.${replica}\` は ${expected} 以上です。そうしないと、クライアントは見た書き込みを忘れます。`,
    hint: hints.session,
  }),
  'put-returned-value': ({ node, request, value }) => ({
    found: `${node} が \`${request}\` に対して、値 ${value} で応答しました。`,
    expected: '書き込みには結果がないので、`null` で応答します。',
    hint: 'Put への返信の `value` に何を入れていますか。',
  }),
  'backup-answered': ({ request }) => ({
    found: `クライアントが \`${request}\` をバックアップの n2 に送りましたが、拒否されませんでした。`,
    expected: 'クライアントに応答するのはプライマリだけなので、すぐに `Refused` を返します。',
    hint: 'レプリカは、自分がプライマリではないことをどうやって知りますか。',
  }),

  // Messages between replicas
  'endless-messages': ({ messages }) => ({
    found: `レプリカが、互いへの返事として ${messages} 個のメッセージを続けて送りました。`,
    expected: '新しい情報がなくなれば、レプリカは送信をやめます。',
    hint: 'どのメッセージに返事をしていますか。その返事に、また返事をしていませんか。',
  }),
  'too-many-steps': ({ steps, ms }) => ({
    found: `${ms} ミリ秒の間に、レプリカのハンドラーが ${steps} 回動きました。`,
    expected: 'リクエストやタイマーごとに、ハンドラーが動くのは数回です。',
    hint: 'どのメッセージに返事をしていますか。その返事に、また返事をしていませんか。',
  }),
  'read-sent-messages': ({ node }) => ({
    found: `クライアントの読み取りのために、${node} がほかのレプリカにメッセージを送りました。`,
    expected: 'ほかのレプリカに聞かず、自分のコピーから応答します。',
    hint: '`onSequentialGet` は、返信のほかにどんなメッセージを送っていますか。',
  }),

  // Data of the replicas
  'copies-differ': ({ key, node, value, other, otherValue }) => ({
    found: `すべてのメッセージが届きましたが、${node} では ${key}=${value}、${other} では ${key}=${otherValue} です。`,
    expected: 'すべてのレプリカが同じ値を持ちます。',
    rule: '収束：同じ更新が届いたレプリカは、同じデータを持つ',
    hint: 'どのレプリカも、`newest` が返したバージョンをそのまま保存していますか。削除もバージョンです。',
  }),
  'older-value-returned': ({ node, key, before, after }) => ({
    found: `${node} の値は ${key}=${before} でしたが、古い ${key}=${after} に戻りました。`,
    expected: '更新は 1 回だけ数え、新しいものを古いもので置き換えません。',
    hint: 'この更新は 2 回届きましたか。遅れて届きましたか。それをどうやって見分けていますか。',
  }),
  'effect-before-cause': ({ node, effect, key, cause, found }) => ({
    found: `${node} に "${effect}" が見えます。その書き手は ${key}="${cause}" を見ていましたが、${node} では ${key}=${found} です。`,
    expected: '書き手が見ていたものがすべて適用されるまで、更新は待ちます。',
  }),
  'newer-value-missing': ({ node, key, found, expected }) => ({
    found: `すべての更新が ${node} に届きましたが、${key}=${found} です。`,
    expected: `後から書き込まれた "${expected}" です。`,
    hint: '早すぎる時点で届く更新があります。それをもう一度確認するのはいつですか。',
  }),
  'gap-skipped': () => ({
    found:
      'n3 が 2 番の書き込み（y = "b"）を受け取りました。1 番はまだ届いていません。それでも、n3 での y の読み取りが値を返しました。',
    expected: 'n3 は 1 番を先に適用しなければならないので、読み取りは null を返します。',
  }),
  'read-of-lost-write': () => ({
    found:
      'クライアントがプライマリの n1 に x = "a" を書き込みました。バックアップにはまだ届いていません。それでも、n1 での読み取りが新しい値を返しました。',
    expected: 'n1 が "a" を見せるのは、バックアップの確認の後です。その前に n1 が停止すると、書き込みは失われます。',
    hint: 'プライマリの `state.values` を変更するのはどのハンドラーですか。',
  }),
  'inconsistent-history': ({ violation, operations }) => {
    const { found, ...text } = violations[violation];
    return { ...text, found: `${found}：${operations.join('、')}。[ ] の中は、呼び出しと応答の時刻です。` };
  },
};
