/** Mistakes that are possible in several stages, in Japanese. */
import { classifyThrown, type contract as en, isInStateMachine, sendsToPosition } from './contract.en.ts';
import { list } from './japanese.ts';
import type { MistakesTranslation } from './texts.ts';

export const contract: MistakesTranslation<typeof en> = {
  'not-deterministic': ({ field, places }) => ({
    found: `${field ? `テストは、同じ状態と同じイベントでハンドラーを 2 回実行しました。2 回の結果は \`${field}\` が違いました。` : 'テストは、同じイベントでコードを 2 回実行しました。2 回の結果は違いました。どのハンドラーが原因かは、テストでは特定できません。'}${places.length === 0 ? '' : `${list(places)} を確認してください。`}`,
    expected: 'ハンドラーは `state`、引数、`world` だけを使うので、2 回とも同じ結果になります。',
    rule: 'ハンドラーが使うのは `state`、引数、`world` だけ',
    hint: '`Date`、`Math.random`、ハンドラーの外の変数、2 か所に入れた同じオブジェクトを探してください。代わりに `world` と、`state` のフィールドを使います。',
    ...(isInStateMachine(field) && {
      expected: '2 回とも同じデータになります。そうでないと、同じエントリを適用したノードのデータが食い違います。',
      rule: 'Raft §2：複製状態機械',
      hint: 'この値は `entry`、`index`、`state.kv.machine` だけから計算してください。エントリを適用する時刻はノードごとに違うので、`apply` は時刻や乱数を保存してはいけません。`world` から得た値も同じです。',
    }),
  }),
  'not-plain-data': ({ path }) => ({
    found: `\`${path}\` はプレーンなデータではありません。`,
    expected:
      '状態、保存するデータ、メッセージに入れられるのは、オブジェクト、配列、文字列、有限の数値、真偽値、null だけです。',
    rule: '状態とメッセージはプレーンなデータ',
    hint: 'この値は何ですか。`NaN` なら、`undefined` を使った計算を探してください。`Set` や `Map` なら、配列かオブジェクトにしてください。',
  }),
  'array-hole': ({ path }) => ({
    found: `配列に空の要素が残っています。\`${path}\` が undefined です。`,
    expected: '状態の中の配列は、すべてのインデックスに値を持ちます。',
    rule: '状態とメッセージはプレーンなデータ',
    hint: '`delete list[i]` では配列は短くなりません。`splice`、`slice`、`filter` のどれかを使ってください。',
  }),
  'stored-twice': ({ first, second }) => ({
    found: `\`${first}\` と \`${second}\` は同じオブジェクトです。`,
    expected: '別々のオブジェクトにします。そうしないと、一方を変えるともう一方も変わります。',
    rule: '状態とメッセージはプレーンなデータ',
    hint: '代入では、オブジェクトはコピーされません。このオブジェクトを 2 か所目に入れているのはどの行ですか。',
  }),
  'wrong-type': ({ path, value, type }) => ({
    found: `あなたのコードが作った値の型が違います。\`${path}\` が ${value} になっています。`,
    expected: `型 \`${type}\` の値です。`,
    rule: '状態とメッセージのフィールドは型のとおり',
    hint: 'このフィールドに書き込んでいるのはどの行で、値はどこから来ますか。',
  }),
  'wrong-result-type': ({ handler, value, type }) => ({
    found: `\`${handler}\` が ${value} を返しました。`,
    expected: `型 \`${type}\` の値を返します。`,
    rule: '関数は宣言どおりの型を返す',
    hint: 'どの分岐も、この型の値を `return` していますか。正しい値が戻り値の中にある場合は、その部分だけを返してください。',
  }),
  'async-handler': ({ handler }) => ({
    found: `\`${handler}\` がプロミスを返しました。`,
    expected: 'ノードはハンドラーを待たないので、ハンドラーは async にしません。',
    rule: 'ハンドラーは戻るまでに処理を終える',
    hint: '`async` と `await` を外してください。後で行う処理には、`world.setTimer` でタイマーを使います。',
  }),
  'returned-value': ({ handler, value }) => ({
    found: `\`${handler}\` が ${value} を返しました。`,
    expected: 'ハンドラーは値を返しません。`state` を変更し、返信には `world.send` を使います。',
    rule: 'ハンドラーは何も返さない',
    hint: 'ハンドラーが新しい状態を作っていませんか。渡された状態のフィールドを変更してください。',
  }),
  'no-receiver': () => ({
    found: 'メッセージの宛先が、1 つのノードの名前になっていません。',
    expected: '`world.send(宛先, メッセージ)` の形で呼びます。複数のノードに送るには、ノードごとに呼びます。',
    rule: 'メッセージの宛先は 1 つ',
    hint: 'コードは、どの宛先を渡したり返したりしていますか。返信は送信元に送ります。',
  }),
  'too-many-effects': ({ most }) => ({
    found: `ハンドラーが 1 つのイベントに対して \`world\` を ${most} 回より多く呼びました。`,
    expected: '1 つのイベントで使うメッセージとタイマーは、数個です。',
    rule: '1 つのイベントですることは少しだけ',
    hint: '送信や保存を繰り返すループを探してください。',
  }),
  'too-much-data': () => ({
    found: 'ハンドラーが状態かメッセージに残したデータが多すぎます。',
    expected: '数キロバイトで足ります。',
    rule: '状態とメッセージは小さい',
    hint: 'イベントのたびに増える配列はどれですか。ノードがまだ必要とする要素はどれですか。',
  }),
  'sandbox-limit': ({ handler, path }) => ({
    found: `${path ? `\`${handler}\` の実行後、\`${path}\` が自分自身を含んでいるか、入れ子が深すぎます` : `\`${handler}\` が \`world\` を呼ぶ回数が多すぎるか、大きすぎる値や読み取れない値を作っています`}。このテストはここでは通りますが、メンターがクラスを採点するときには失敗することがあります。`,
    expected: '値は小さなプレーンデータで、自分自身を含むオブジェクトはありません。',
  }),
  'unreadable-value': () => ({
    found: 'このテストで、クラスの採点プログラムがあなたのコードの値を読み取れませんでした。',
    expected: '値は小さなプレーンデータ（オブジェクト、配列、文字列、数値、真偽値、null）です。',
    rule: '採点プログラムがすべての値を読み取れる',
    hint: '自分のコンピューターでファイルを採点して、警告を読んでください。警告なしで通る場合は、メンターに伝えてください。',
  }),
  threw: ({ error, place, caller, rewriteAt }) => ({
    found: `あなたのコードが「${error}」という例外を投げました${place === undefined ? '' : `（${place}${caller ? `、呼び出し元は ${caller}` : ''}）`}。`,
    expected: 'このテストは、例外なしで終わります。',
    hint: thrownHints[classifyThrown({ error, caller })],
    ...(rewriteAt && { hint: `${rewriteAt} の警告に、直し方が書いてあります。` }),
  }),
  'threw-elsewhere': ({ error }) => ({
    found: `あなたのコードの結果を使っているときに、フレームワークが「${error}」という例外を投げました。`,
    expected: '戻り値、メッセージ、状態は、フレームワークが使えるものにします。',
    hint: sendsToPosition(error)
      ? thrownHints.position
      : 'その直前に、関数は何を返し、何を送り、`state` に何を書きましたか。',
  }),
  'shared-between-nodes': ({ by, other, path }) => ({
    found: `${by} がイベントを処理すると、${other} の \`${path}\` が変わりました。`,
    expected: `各ノードは、自分の状態だけを変更します。${by} と ${other} はオブジェクトを共有しません。`,
    rule: 'ハンドラーが使うのは `state`、引数、`world` だけ',
    hint: 'ハンドラーの外の変数やメッセージのオブジェクトを、コピーせずに `state` に入れていませんか。',
  }),
  'unhandled-rejection': ({ error, place }) => ({
    found: `プロミスが「${error}」で失敗しましたが${place === undefined ? '' : `（${place}）`}、それを待っているコードがありませんでした。`,
    expected: 'すべてのプロミスを await するか、エラーを処理します。そうしないと、Node.js がプロセスを終了させます。',
    rule: '失敗したプロミスは必ず処理する',
    hint: '`await`、`return`、`catch` のどれも付けずに始めているプロミスはどれですか。',
  }),
};

const thrownHints = {
  position: '`for … in` は配列の位置を返します。要素を得るには `for … of` を使ってください。',
  name: 'この名前のつづりを確認してください。インポートしていますか。または、別のブロックの中ではなく、この行より上で宣言していますか。',
  call: 'この呼び出しの引数は、正しいですか。正しいなら、例外を投げた行の値のうち、予想と違うものはどれですか。',
  line: 'この行で使う値のうち、予想と違うものはどれですか。',
};
