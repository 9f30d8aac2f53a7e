/** The messages about mistakes in stage 01, in Japanese: calls, tasks, loops, futures and locks. */
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { mistakes as en } from './mistakes.en.ts';

const call = (name: string): string => `\`${name}\``;

const resultHints = [
  [
    /^(oneAfterAnother|allAtOnce|atMost)/,
    { hint: '早く届いた結果や、`undefined` や配列の結果も、そのタスクと同じ位置に入りますか。' },
  ],
  [/^run/, { hint: 'ロックを解放した後、`run` はどの値を返しますか。' }],
  [
    /^countPrimes/,
    { hint: '0、1、2 と、9 のような平方数を手で確かめてください。範囲に `from` は入りますか。`to` は入りますか。' },
  ],
] as const;

export const mistakes: MistakesTranslation<typeof en> = {
  // Calls
  'wrong-result': ({ call: name, found, expected }) => ({
    found: `${call(name)} が ${found} を返しました。`,
    expected: `${expected} を返します。`,
    rule: '関数は、コメントに書かれた結果を返す',
    ...resultHints.find(([calls]) => calls.test(name))?.[1],
  }),
  'missing-functions': ({ name, result, functions }) => ({
    found: `${call(name)} が ${result} を返しました。`,
    expected: `関数 ${functions.map(call).join('、')} を持つオブジェクトを返します。`,
    hint: '返したオブジェクトを、`packages/concurrency/src/stage.ts` のインターフェースと比べてください。',
  }),
  'never-settles': ({ name }) => ({
    found: `${call(name)} が完了しません。ほかに動いている関数もないので、このまま変わりません。`,
    expected: '結果を返すか、エラーで失敗します。',
    hint: 'この呼び出しは、どのプロミスを待っていますか。それを完了させるのは、コードのどの行ですか。',
  }),
  'error-lost': ({ name, error, result }) => ({
    found: `エラー（${error}）が起きましたが、${call(name)} は${result === 'hangs' ? '完了しません' : '成功しました'}。`,
    expected: '同じエラーで失敗します。',
    rule: '最初のエラーは、そのまま呼び出し元に届く',
    hint:
      result === 'hangs'
        ? 'エラーの後、Promise は reject されますか。`catch` と、`reject` を呼ばない `new Promise` を確認してください。'
        : '`await` が抜けていて、処理が終わる前に関数が戻っていませんか。そうでなければ、`catch` を確認してください。エラーは `undefined` のこともあります。',
  }),
  'error-replaced': ({ name, error, found }) => ({
    found: `${call(name)} が ${found} で失敗しました。`,
    expected: `最初に投げられた値 ${error} のまま失敗します。`,
    rule: '最初のエラーは、そのまま呼び出し元に届く',
    hint: '新しいエラーを作っていませんか。エラーが 2 つ以上ありませんか。`undefined` を含め、どんな値でも投げられます。',
  }),
  'calls-not-independent': ({ name }) => ({
    found: `テストは ${call(name)} を順番に 3 回使い、次に並行して 3 回使いました。両者の結果が異なりました。`,
    expected: '呼び出しは互いに独立しているので、結果もエラーも同じです。',
    rule: '呼び出しごとに別の状態を持つ',
    hint: '関数の外で宣言した変数を変更していませんか。その変数は、すべての呼び出しで共有されます。',
  }),
  'busy-loop': () => ({
    found: 'ループが、待たずに `world.now` を繰り返し読んでいます。',
    expected: 'ループは `await world.wait(…)` で待ちます。それまで時間は進まず、ほかの関数も動けません。',
    rule: 'コルーチンは、何かを await するまでスレッドを使い続ける',
    hint: '時間や変化を待っているのは、どのループですか。ほかの関数が動けるように、`await` が必要です。',
  }),
  'endless-waits': ({ waits, ms }) => ({
    found: `${waits} 回待って ${ms} ms が過ぎても、あなたのコードはまだ待っています。`,
    expected: 'いつか終わります。',
    hint: '`world.wait` を呼び出しているのは、どのループですか。それはいつ終わるべきですか。',
  }),
  'endless-turns': ({ turns }) => ({
    found: `あなたの関数は ${turns} 回再開しましたが、まだ動いています。`,
    expected: 'いつか終わります。',
    hint: '互いに起こし合っている関数がありませんか。それはいつ終わるべきですか。',
  }),
  'too-many-orders': ({ orders }) => ({
    found: `コードが待つ回数が多いため、関数の実行順が ${orders} 通りを超えます。`,
    expected: '関数が待つのは、必要なところだけです。',
    hint: '関数を 1 回実行する間の `read`、`write`、`acquire` の呼び出しを数えてください。不要なものはどれですか。',
  }),
  'thread-ended': () => ({
    found: 'あなたの関数の実行中に、スレッドが終了しました。',
    expected: '関数が戻ります。',
    hint: 'スレッドを終わらせる可能性があるのはどの行ですか。終わらない再帰や、際限なく増えるリストはありませんか。',
  }),

  // Tasks
  'task-started-twice': ({ task }) => ({
    found: `タスク ${task} が 2 回始められました。`,
    expected: 'どのタスクも 1 回だけ始めます。',
    hint: 'タスクを呼び出しているのはどこですか。2 か所で必要なら、プロミスを変数に入れてください。',
  }),
  'task-started-late': ({ task, found, expected, limit, isAfterError }) => ({
    found: `タスク ${task} が ${found} ms に始まりました。`,
    expected: `${expected} ms に始まります。その時点で、動いているタスクは上限の ${limit} 個より少ないからです。`,
    hint: isAfterError
      ? '次のタスクを始めるのは、コードのどの部分ですか。エラーの後にも動きますか。'
      : 'このタスクを始める前に、何を待っていますか。待ってよいのは、`limit` 個のタスクが動いている間だけです。',
  }),
  'not-started-at-once': ({ task, found }) => ({
    found: `\`allAtOnce\` がタスク ${task} を ${found} ms に始めました。`,
    expected: 'すべてのタスクが同時に動くので、0 ms に始めます。',
  }),
  'started-after-error': ({ task }) => ({
    found: `前のタスクが失敗した後、\`oneAfterAnother\` がタスク ${task} を始めました。`,
    expected: '後のタスクは失敗したタスクの結果を必要とすることがあるので、そこで止まります。',
    rule: '順番に行う処理は、最初のエラーで止まる',
    hint: 'await しているタスクが失敗すると、ループはどうなりますか。',
  }),
  'returned-before-tasks': ({ way, unfinished, tasks }) => ({
    found: `${tasks} 個のうち ${unfinished} 個のタスクが終わっていないのに、\`${way}\` が戻りました。`,
    expected: 'すべてのタスクが終わってから戻ります。',
    hint: 'すべてのタスクを始め、戻る前にそのすべてを await していますか。',
  }),
  'task-list-changed': ({ way }) => ({
    found: `\`${way}\` がタスクのリストを変更しました。`,
    expected: 'リストは呼び出し元のものなので、変更しません。',
    rule: 'タスクのリストは呼び出し元のもの',
    hint: '`shift`、`pop`、`reverse` などは配列を変更します。添字かコピーを使ってください。',
  }),
  'tasks-overlap': ({ running }) => ({
    found: `\`oneAfterAnother\` で、${running} 個のタスクが同時に動いていました。`,
    expected: 'タスクは前のタスクの結果を必要とすることがあるので、1 つずつ動かします。',
  }),
  'too-many-tasks': ({ running, limit }) => ({
    found: `${running} 個のタスクが同時に動いていました。`,
    expected: `多くても ${limit} 個です。`,
    hint: '次のタスクを始めるのはいつですか。その時点で動いているタスクの数を確認していますか。',
  }),
  'wrong-task-order': ({ task, started }) => ({
    found: `ほかの ${started} 個のタスクの後に、タスク ${task} が始まりました。`,
    expected: 'タスクは順番どおりに始まります。',
    hint: '次のタスクをどう選んでいますか。リストの先頭から、飛ばさずに始めてください。',
  }),
  'tasks-left-out': ({ ended, tasks }) => ({
    found: `${tasks} 個のうち、実行されたタスクは ${ended} 個だけです。`,
    expected: '失敗するタスクがあっても、すべて実行します。',
    hint: '次のタスクを始めるのは、コードのどの部分ですか。エラーの後にも動きますか。',
  }),

  // Long loops
  'steps-missing': ({ found, expected }) => ({
    found: `\`longLoop\` が ${found} ステップで戻りました。`,
    expected: `戻るときには、${expected} ステップすべてが終わっています。`,
    hint: 'すべての休止を await していますか。最後のステップも実行していますか。',
  }),
  'thread-blocked': ({ due, late, most }) => ({
    found: `別の関数が ${due} ms に再開する予定でしたが、スレッドが空くまで ${late} ms 待ちました。`,
    expected: `待つのは長くても ${most} ms です。${most > 20 ? '2 つのループが動いていて、それぞれ 20 ms までスレッドを使えるためです。' : ''}`,
    hint: 'タイマーが動けるのは `await world.wait(…)` の間だけです。休止のたびにループ全体が止まりますか。次のステップに 5 ms かかるとき、休止から次の休止まで最長で何 ms ですか。',
  }),
  'wrong-step': ({ step, done, steps }) => ({
    found: `\`longLoop\` が、${steps} ステップのうち ${done} ステップの後に \`step(${step})\` を呼び出しました。`,
    expected: '`step(0)`、`step(1)` と、順番に 1 回ずつ呼び出します。',
    hint: 'ループは、最初から最後までどの数を通りますか。',
  }),
  'step-after-error': ({ step }) => ({
    found: `\`step(7)\` が例外を投げた後、\`longLoop\` が \`step(${step})\` まで続きました。`,
    expected: 'そこでループが止まります。',
    rule: '順番に行う処理は、最初のエラーで止まる',
    hint: 'ステップのエラーを catch していませんか。',
  }),

  // Futures
  'wrong-settle-result': ({ call: name, found, isFirst }) => ({
    found: `${call(name)} が ${found} を返しました。`,
    expected: isFirst
      ? 'この呼び出しでフューチャーが確定するので、true を返します。'
      : 'フューチャーはすでに確定しているので、false を返します。',
    hint: 'フューチャーが確定しているかどうかを、どうやって判断していますか。値は `undefined` やエラーのこともあります。',
  }),
  'read-too-early': ({ call: name, found }) => ({
    found: `フューチャーはまだ確定していませんが、${call(name)} が ${found} を返しました。`,
    expected: '値が決まるまで待ちます。',
  }),
  'wrong-value': ({ call: name, found, expected }) => ({
    found: `${call(name)} が ${found} を返しました。`,
    expected: `このフューチャーを確定させた値 ${expected} を返します。`,
    hint: 'フューチャーは値をどこに保存しますか。後の呼び出しや別のフューチャーが、それを上書きできますか。',
  }),

  // Updates
  'finished-before-write': ({ way }) => ({
    found: `${call(way)} が、値の書き込みより先に終わりました。`,
    expected: '書き込みが終わるまで待ちます。',
    hint: '`read` と `write` はどちらもプロミスを返します。await していないのはどちらですか。',
  }),
  'wrong-cell': ({ way, calls, found, expected }) => ({
    found: `セルは 0 でした。${call(way)} を${calls === 1 ? ' 1 回' : `同時に ${calls} 回`}呼び出すと、${found} になりました。`,
    expected: `${calls === 1 ? '' : way === 'incrementSafely' ? '失われる更新はないので、' : 'どの呼び出しも、ほかの呼び出しが書き込む前にセルを読むので、'}${expected} です。`,
    ...(way === 'incrementUnsafely' && {
      hint: 'この関数は、わざと更新を失います。ロックを使わずに 1 回読み、その値に 1 を足して書いてください。',
    }),
  }),
  'wrong-cell-after-error': ({ way, found }) => ({
    found: `セルは 5 でした。${call(way)} が 1 回失敗し、次に 1 回成功すると、${found} になりました。`,
    expected: '6 です。',
  }),
  'other-write-lost': ({ way, found }) => ({
    found: `セルは -7 でした。${call(way)} を 3 回呼び出し、そのたびに別の関数が 100 を足すと、${found} になりました。`,
    expected: '296 です。',
    hint: '呼び出しのたびにセルを読んでいますか。前の値を覚えていませんか。',
  }),
  'update-lost': ({ calls, found, expected }) => ({
    found: `セルは 0 でした。\`incrementSafely\` の ${calls} 回の呼び出しと、100 を足す関数が同じロックを使うと、${found} になりました。`,
    expected: `失われる更新はないので、${expected} です。`,
    hint: '引数の `lock` を、`read` の前から `write` が終わるまで持っていますか。',
  }),
  'lock-not-released': ({ way }) => ({
    found: `${call(way)} は終わりましたが、ロックを持ったままです。`,
    expected: 'エラーの後でも、ロックを解放します。',
    rule: '関数は、エラーの後でもロックを解放する',
    hint: 'ロックを解放するのはどの行ですか。成功したときも、`read` や `write` が失敗したときも動きますか。',
  }),

  // Locks
  'two-holders': ({ name, holder }) => ({
    found: `${holder} がロックを持っている間に、${name} もロックを取得しました。`,
    expected: 'ロックを持つのは 1 つずつです。',
    hint: 'ロックの確認と取得の間に `await` はありませんか。`run` は、関数を await してからロックを解放していますか。1 回の解放で 2 つの呼び出しを起こしていませんか。',
  }),
  'lock-overtaken': ({ name, first }) => ({
    found: `${first} のほうが先に要求していましたが、${name} がロックを取得しました。`,
    expected: '次にロックを取得するのは、いちばん長く待っている呼び出し元です。',
    hint: '解放したとき、待っている呼び出し元のどれを起こしますか。それが再開するまでの間、新しい呼び出し元にロックが空いて見えませんか。',
  }),
  'lock-never-acquired': ({ name }) => ({
    found: `最後にロックを持っていた関数は終わりましたが、${name} がロックを取得できません。`,
    expected: 'ロックを持つ関数がどのように終わっても、次の呼び出し元がロックを取得します。',
    hint: '解放のたびに次の呼び出し元を起こし、誰も待っていなければロックを空きにしていますか。`run` はエラーの後にも解放しますか。',
  }),
  'run-fails': () => ({
    found: '渡した関数は成功しましたが、`run` が失敗しました。',
    expected: '渡した関数の結果を返します。',
    hint: '前の呼び出し元のエラーが、次の呼び出し元に届いていませんか。',
  }),
  'locks-not-independent': () => ({
    found: 'A が 1 つのロックを持っている間、B は別のロックを取得できませんでした。',
    expected: '`mutex()` を呼び出すたびに、独立したロックができます。',
    hint: 'ロックはどの変数を使っていますか。その変数は `mutex()` の中で作られていますか。',
  }),
};
